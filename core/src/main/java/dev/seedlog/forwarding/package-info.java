/**
 * Sends requests to the active controller and to other brokers.
 *
 * <p>{@code ControllerChannel} locates the active controller and sends it a
 * {@link dev.seedlog.controller.call.ControllerCall}. If the controller changes or the connection closes, the channel
 * retries until the request's deadline. As in Kafka, a request may therefore be executed twice: for example, a client
 * may get TOPIC_ALREADY_EXISTS for a topic that it has just created.
 *
 * <p>Responses on a channel arrive in order, so a slow request blocks the requests behind it. Broker heartbeats and
 * requests from partition leaders therefore use separate channels, and a forwarded client request is sent on an idle
 * channel where possible (see {@code ForwardingChannels}).
 */
@NullMarked
package dev.seedlog.forwarding;

import org.jspecify.annotations.NullMarked;
