/**
 * Groups of the consumer protocol (KIP-848), in which the coordinator assigns the partitions. This package has their
 * subscriptions, records and classic members; epochs and reconciliation are in {@code modern}.
 *
 * <p>{@link dev.seedlog.group.consumer.ConsumerGroups} is the way in, and {@code ConsumerGroupHeartbeat} the place to
 * begin reading.
 */
@NullMarked
package dev.seedlog.group.consumer;

import org.jspecify.annotations.NullMarked;
