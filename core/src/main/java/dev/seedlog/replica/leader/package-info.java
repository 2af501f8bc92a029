/**
 * Implements the leader side of replication. {@link dev.seedlog.replica.leader.PartitionLeader} appends records and
 * advances the high watermark. {@link dev.seedlog.replica.leader.InSyncReplicas} tracks the ISR and the
 * {@link dev.seedlog.replica.leader.FollowerProgress} of each follower.
 * {@link dev.seedlog.replica.leader.PendingProduce} waits for replication.
 */
@NullMarked
package dev.seedlog.replica.leader;

import org.jspecify.annotations.NullMarked;
