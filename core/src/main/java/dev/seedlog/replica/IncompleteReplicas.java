package dev.seedlog.replica;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.Probes;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.segment.CorruptRange;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.replica.report.DirectoryReports;
import dev.seedlog.replica.report.LogEndReports;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a replica that has lost records from becoming the leader, which would make the other replicas truncate those
 * records too. Such a replica, for example one restored from a backup, is called <i>incomplete</i>.
 *
 * <p>The broker reports the loss by assigning the replica to the reserved directory {@link DirectoryIds#INCOMPLETE}. It
 * keeps the evidence of the loss on disk until that assignment appears in the metadata, and the replica neither leads
 * nor follows in the meantime. Once the partition has a leader, the broker reports the real directory and the replica
 * catches up. If no replica has all records, every replica reports its log end and the controller elects the replica
 * with the most recent log.
 *
 * <p>A replica added by a reassignment is {@link DirectoryIds#UNASSIGNED} until its broker reports a directory. Any
 * records that the replica holds at that point are left over from an earlier assignment. Like corrupt records, they are
 * quarantined and replaced with the leader's records. The directory is reported only after those records are durably
 * quarantined. If the controller elects the replica before then, the replica keeps the records.
 *
 * <p>An empty log created because a log directory is missing must not supersede the log on the missing disk. It is not
 * enough that the metadata lists a leader: after a power failure, that leader's disk may be missing too. The broker
 * therefore reports the new directory only after the replica has fetched records or joined the ISR.
 *
 * <p>A partition's only replica is never reported as incomplete, because there is no better replica to elect.
 */
final class IncompleteReplicas {

    private static final Logger LOG = LoggerFactory.getLogger(IncompleteReplicas.class);

    private final int brokerId;
    private final DirectoryReports reports;
    private final DirectoryMoves moves;
    private final Probes probes;

    IncompleteReplicas(int brokerId, DirectoryReports reports, DirectoryMoves moves, Probes probes) {
        this.probes = probes;
        this.brokerId = brokerId;
        this.reports = reports;
        this.moves = moves;
    }

    /**
     * Returns whether an empty log may be created for a replica. If the controller relies on the log that the replica
     * had before the restart, the loss must be reported first. Otherwise a crash could leave an empty log that appears
     * to be complete.
     */
    boolean prepareEmptyLog(Replica replica, PartitionImage partition, boolean isDirectoryGone) {
        if (!replica.isOlderThanProcess() || !mustReport(partition)) {
            return true;
        } else if (partition.mayBeElected(brokerId) || (isDirectoryGone && !partition.hasLeader())) {
            report(replica, "its log is gone");
            return false;
        } else if (isDirectoryGone && replica.lossReport() == LossReport.NONE) {
            replica.setLossReport(LossReport.DEFERRED);
        }
        return true;
    }

    /** Called after an empty log has been created, because the broker has no log of the partition. */
    void onEmptyLogCreated(Replica replica, PartitionImage partition, PartitionLog log) {
        if (replica.isOlderThanProcess() && partition.replicas().size() == 1) {
            log.corruption().onRecordsLost("the partition's directory was missing at startup. Unless a crash had"
                    + " interrupted the partition's creation, its records are lost");
        }
    }

    /** Sends a deferred directory report once the replica's new log contains records. */
    void onChanged(Replica replica) {
        if (replica.lossReport() == LossReport.DEFERRED && replica.requireLog().sizeBytes() > 0) {
            replica.setLossReport(LossReport.NONE);
            reportDirectory(replica);
        }
    }

    /**
     * Ends the deferral of a directory report. The empty log is accepted if the controller may elect the replica or no
     * longer lists its old directory. If the partition has lost its leader first, the replica is incomplete.
     */
    private void updateDeferred(Replica replica, PartitionImage partition) {
        if (partition.mayBeElected(brokerId) || DirectoryIds.isReserved(replica.assignedDirectory())) {
            replica.setLossReport(LossReport.NONE);
        } else if (!partition.hasLeader()) {
            replica.setLossReport(LossReport.NONE);
            replica.requireLog().corruption().addMissingEnd();
        }
    }

    /**
     * Marks the log as outdated if it is left over from an earlier assignment. Called when the log is opened, and when
     * the replica's directory changes in the metadata.
     */
    void onAssigned(Replica replica) {
        PartitionLog log = replica.requireLog();
        if (isUnassigned(replica) && replica.metadata().replicas().size() > 1
                && !replica.metadata().mayBeElected(brokerId) && log.logStartOffset() < log.logEndOffset()) {
            probes.report(LOG, new ReplicaEvent.FoundOutdatedLog(replica.name(), log.extent()));
            log.corruption().setOutdated(true);
        }
    }

    /** Called when a truncation, which may have removed outdated records, has become durable. */
    void onAppendable(Replica replica) {
        if (isUnassigned(replica) && !replica.requireLog().corruption().isEndMissing()) {
            reportDirectory(replica);
        }
    }

    private static boolean isUnassigned(Replica replica) {
        return replica.assignedDirectory().equals(DirectoryIds.UNASSIGNED);
    }

    /** Sends the controller any reports that are due for a replica with a log, and removes obsolete marker files. */
    void sendReports(Replica replica) {
        PartitionImage partition = replica.metadata();
        PartitionLog log = replica.requireLog();
        if (partition.mayBeElected(brokerId)) {
            log.corruption().setOutdated(false);
        }
        if (replica.lossReport() == LossReport.DEFERRED) {
            updateDeferred(replica, partition);
        }
        if (hasUnrecordedLoss(replica)) {
            report(replica, "its log has lost records");
            return;
        }
        if (log.corruption().isEndMissing() && partition.replicas().size() == 1) {
            log.corruption().onRecordsLost("files were missing or incomplete at startup, so records from offset "
                    + log.logEndOffset() + " on may be lost");
        }
        log.corruption().removeMissingEnd();
        if (replica.state() == ReplicaState.RECORDS_LOST && partition.isIncomplete(brokerId) && partition.hasLeader()
                && !partition.isInSyncOrEligible(brokerId)) {
            truncateCorruptEnd(log);
        }
        reportLogEnd(replica, partition);
        if (mayReportDirectory(replica, partition)) {
            reportDirectory(replica);
        }
    }

    /**
     * Removes corrupt, uncommitted records from the end of a log that has no role and cannot be elected. The leader may
     * not have them. A repair would then fetch at the leader's log end offset, and rejoin the ISR while still corrupt.
     */
    private static void truncateCorruptEnd(PartitionLog log) {
        List<CorruptRange> ranges = log.corruption().all();
        if (ranges.isEmpty() || log.corruption().isOutdated() || !log.isOnline() || !log.isAppendable()) {
            return;
        }
        CorruptRange last = ranges.getLast();
        try {
            if (last.startOffset() >= log.highWatermark() && last.endOffset() >= log.logEndOffset()) {
                log.truncateTo(last.startOffset());
            }
        } catch (LogDirectoryOffline | CorruptFileException e) {
            // The directory's listener has been notified, or the regular repair takes over.
            LOG.debug("Partition {}: failed to truncate the log: {}", log.partition(), e.getMessage());
        }
    }

    private void reportLogEnd(Replica replica, PartitionImage partition) {
        if (partition.needsLogEnds() && replica.requireLog().isOnline()) {
            reports.repeatLogEnd(replica.id(),
                    partition.isIncomplete(brokerId) ? replica.assignedDirectory() : directoryToReport(replica),
                    LogEndReports.endOf(replica.requireLog(), partition, brokerId));
        } else {
            reports.stopLogEnd(replica.id());
        }
    }

    private boolean mayReportDirectory(Replica replica, PartitionImage partition) {
        if (!partition.isIncomplete(brokerId)) {
            return replica.lossReport() != LossReport.DEFERRED;
        }
        // A Kafka controller leaves the replica in the ELR, so only the INCOMPLETE directory prevents its election.
        return partition.hasLeader() && !partition.elr().containsInt(brokerId);
    }

    private void reportDirectory(Replica replica) {
        Uuid directory = directoryToReport(replica);
        if (!directory.equals(replica.assignedDirectory())) {
            reports.assign(replica.id(), directory);
        }
    }

    private Uuid directoryToReport(Replica replica) {
        PartitionLog log = replica.requireLog();
        boolean mayHaveOutdatedFiles = isUnassigned(replica) && (log.corruption().isOutdated() || !log.isAppendable());
        // An offline directory is reported too. Otherwise the controller could elect a replica without a usable log.
        return mayHaveOutdatedFiles && log.isOnline() ? replica.assignedDirectory() : moves.directoryOf(replica);
    }

    /** Whether the replica's log has lost records, and the controller has yet to record that in the metadata. */
    boolean hasUnrecordedLoss(Replica replica) {
        return replica.requireLog().corruption().isEndMissing() && mustReport(replica.metadata());
    }

    private boolean mustReport(PartitionImage partition) {
        return moves.isSupported() && partition.replicas().size() > 1 && !partition.isIncomplete(brokerId);
    }

    private void report(Replica replica, String why) {
        if (replica.lossReport() != LossReport.SENT) {
            probes.report(LOG, new ReplicaEvent.ReportedIncomplete(replica.name(), brokerId, why));
        }
        replica.setLossReport(LossReport.SENT);
        reports.assign(replica.id(), DirectoryIds.INCOMPLETE);
    }
}
