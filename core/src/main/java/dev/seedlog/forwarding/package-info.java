/**
 * Sends requests to the active controller and to other brokers.
 *
 * <p>{@code ControllerChannel} finds the controller for a {@link dev.seedlog.controller.call.ControllerCall}, and
 * retries until the deadline if the leadership changes or the connection is closed. So a request may be executed twice,
 * as with Kafka's brokers: a client may get TOPIC_ALREADY_EXISTS for the topic that it has just created.
 *
 * <p>Heartbeats and the requests of partitions have a channel each, because responses arrive in order. A client's
 * request gets a channel without a pending one ({@code ForwardingChannels}).
 */
@NullMarked
package dev.seedlog.forwarding;

import org.jspecify.annotations.NullMarked;
