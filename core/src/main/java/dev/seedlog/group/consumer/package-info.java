/**
 * Consumer groups that use the KIP-848 protocol, in which the coordinator assigns partitions. This package handles
 * subscriptions, record formats and members that still use the classic protocol. Epochs and reconciliation are in
 * {@code modern}.
 *
 * <p>The entry point is {@link dev.seedlog.group.consumer.ConsumerGroups}. Start reading at
 * {@code ConsumerGroupHeartbeat}.
 */
@NullMarked
package dev.seedlog.group.consumer;

import org.jspecify.annotations.NullMarked;
