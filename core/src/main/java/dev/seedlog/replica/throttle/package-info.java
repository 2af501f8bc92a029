/**
 * Throttles replication during partition reassignments (KIP-73).
 *
 * <p>While the throttle rate is exceeded, a leader sends no records to throttled followers, and a follower excludes
 * throttled partitions from its fetches. In-sync replicas are never throttled, but their traffic counts towards the
 * rate. Excess bytes are carried forward until they are paid off, so even low rates are enforced; Kafka forgets the
 * excess after a few quota windows. Each shard gets a fraction of the node's rate, proportional to the number of its
 * partitions that are still catching up.
 */
@NullMarked
package dev.seedlog.replica.throttle;

import org.jspecify.annotations.NullMarked;
