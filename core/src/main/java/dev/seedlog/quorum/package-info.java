/**
 * The metadata quorum on a shard: connects the Raft kernel to the log, the disk, the network and the clock, runs the
 * controller on the leader, and publishes committed metadata.
 *
 * <p>All work is asynchronous. Records that a turn appends are written at its end. A flush completes in a later turn.
 *
 * <p><b>Joining.</b> A node without a cluster id asks the configured controllers for it (DescribeCluster) and formats
 * itself. A controller without quorum settings founds a cluster, which no other node can join. Static voters and the
 * first dynamic voter must be formatted by an operator, because a node cannot tell a new disk from a lost one.
 *
 * <p><b>Voters.</b> Without {@code controller.quorum.voters} the log names the voters (KIP-853), and AddRaftVoter and
 * RemoveRaftVoter change one at a time. A voter set is in force as soon as a replica has its record; a truncation
 * restores the one before.
 *
 * <p><b>Another history.</b> A replica remembers how far its log is committed ({@code CommitMark}), and compares its
 * last committed batch with each leader's ({@code HistoryCheck}, {@code SnapshotLineage}). It stops rather than follow
 * controllers that have lost their disks.
 *
 * <p><b>Damage.</b> A replica that finds damage in its log or a snapshot sets the files aside and fetches the log again
 * ({@code MetadataRepair}). It neither votes nor campaigns until it has the leader's whole log.
 *
 * <p><b>Failover.</b> A voter whose connection to the leader was closed, and is now refused, starts a pre-vote at once
 * instead of waiting for the fetch timeout.
 */
@NullMarked
package dev.seedlog.quorum;

import org.jspecify.annotations.NullMarked;
