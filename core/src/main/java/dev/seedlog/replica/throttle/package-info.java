/**
 * Throttles the replication of partitions that are being moved (KIP-73).
 *
 * <p>While the rate is exceeded, a leader sends throttled followers no records, and a follower excludes throttled
 * partitions from its fetches. In-sync replicas are never throttled, but their bytes count. Bytes above the rate are a
 * debt that later time pays off, so low rates hold as well; Kafka forgets them after some windows. Each shard gets a
 * part of the node's rate, in proportion to its partitions that are still being copied.
 */
@NullMarked
package dev.seedlog.replica.throttle;

import org.jspecify.annotations.NullMarked;
