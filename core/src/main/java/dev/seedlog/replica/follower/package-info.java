/**
 * Fetches from the leaders of this broker's partitions (KIP-101, KIP-279, KIP-320, KIP-595).
 *
 * <p>{@code ReplicaFetcher} has one connection to one leader, with one fetch at a time and one fetch session. Batches
 * are validated and appended in the turn in which they arrive, and the next fetch is sent at the end of that turn.
 * {@code FollowedPartition} is one partition in one leader epoch. A partition that fails, is truncated or waits for a
 * slow disk leaves the session until it is ready again; the others continue.
 *
 * <p>With {@code seedlog.fsync.acks=true} a follower fetches from its flushed end offset, so that the leader only
 * counts durable records. If that offset is out of the leader's range, {@code OffsetLocator} finds the offset to
 * truncate to. A log with damage is fetched at the damage ({@code FollowerRepair}).
 */
@NullMarked
package dev.seedlog.replica.follower;

import org.jspecify.annotations.NullMarked;
