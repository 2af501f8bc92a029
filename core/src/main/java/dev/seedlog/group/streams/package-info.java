/**
 * Groups of Kafka Streams (KIP-1071), in which the coordinator knows the topology and assigns its tasks. Epochs and
 * reconciliation are in {@code modern}.
 *
 * <p>{@link dev.seedlog.group.streams.StreamsGroups} is the way in, and {@code StreamsGroupHeartbeat} the place to
 * begin reading. As in Kafka 4.4, no warm-up tasks are assigned, and there are no source topics by regular expression.
 */
@NullMarked
package dev.seedlog.group.streams;

import org.jspecify.annotations.NullMarked;
