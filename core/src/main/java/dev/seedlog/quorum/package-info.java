/**
 * Runs the KRaft metadata quorum on a node. This package connects the Raft kernel, a state machine without I/O, to the
 * log, disk, network and clock. It also runs the controller on the quorum leader and publishes committed metadata.
 * Start reading at {@code MetadataQuorum} and {@code RaftDriver}.
 *
 * <p>All work runs asynchronously on one shard, which is a single-threaded event loop. The code calls one iteration of
 * that loop a <i>turn</i>. Appended records are written at the end of the iteration, and flushes complete in a later
 * iteration.
 *
 * <p><b>Joining a cluster.</b> A node without a cluster id requests the id from the configured controllers
 * (DescribeCluster) and formats its own directories. A controller without quorum settings bootstraps a standalone
 * cluster, which no other node can join. An operator must format the first dynamic voter, and must also format static
 * voters unless {@code seedlog.cluster.id} is set, because a node cannot tell whether an empty disk is new or replaces
 * a lost disk.
 *
 * <p><b>Voters.</b> If {@code controller.quorum.voters} is not set, the voter set is stored in the log (KIP-853), and
 * AddRaftVoter and RemoveRaftVoter change one voter at a time. A new voter set takes effect as soon as a replica
 * appends the record. Truncating that record restores the previous voter set.
 *
 * <p><b>Conflicting histories.</b> Controllers that have lost their disks can write different metadata under the same
 * cluster id. To detect this, each replica persists its committed offset ({@code CommittedOffsetFile}) and verifies
 * that every leader has the replica's last committed batch ({@code HistoryCheck}, {@code SnapshotLineage}). The replica
 * stops rather than follow a leader that fails the check.
 *
 * <p><b>Corruption.</b> A replica that finds corruption in its log or a snapshot quarantines the files and fetches the
 * log again ({@code MetadataRepair}). The replica neither votes nor starts elections until it has the leader's entire
 * log.
 *
 * <p><b>Failover.</b> If a voter's connection to the leader closes and the reconnection attempt is refused, the voter
 * starts a pre-vote immediately instead of waiting for the fetch timeout.
 */
@NullMarked
package dev.seedlog.quorum;

import org.jspecify.annotations.NullMarked;
