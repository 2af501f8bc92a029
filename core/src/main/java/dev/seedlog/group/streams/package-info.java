/**
 * Kafka Streams groups (KIP-1071), in which the coordinator knows the topology and assigns its tasks. Epochs and
 * reconciliation are in {@code modern}.
 *
 * <p>The entry point is {@link dev.seedlog.group.streams.StreamsGroups}. Start reading at
 * {@code StreamsGroupHeartbeat}. As in Kafka 4.4, warm-up tasks are not assigned, and source topics cannot be specified
 * by regular expression.
 */
@NullMarked
package dev.seedlog.group.streams;

import org.jspecify.annotations.NullMarked;
