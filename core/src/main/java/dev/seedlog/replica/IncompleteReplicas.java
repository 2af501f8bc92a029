package dev.seedlog.replica;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.Probes;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.DirectoryIds;
import dev.seedlog.metadata.PartitionImage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps replicas that have fewer records than they had from leading, and so from truncating the others.
 *
 * <p>The broker reports such a replica as {@link DirectoryIds#INCOMPLETE}, and keeps the evidence on disk until the
 * metadata shows that. The replica neither leads nor follows meanwhile. When the partition has a leader, the broker
 * reports the real directory, and the replica catches up. If no replica has all records, each reports its log end, and
 * the controller elects the most recent log.
 *
 * <p>A replica that a reassignment adds is {@link DirectoryIds#UNASSIGNED} until its broker reports a directory.
 * Records that it has at that time are of an earlier assignment, and are repaired like damage. The report waits until
 * they are set aside durably. If the controller elects the replica before, it keeps them.
 *
 * <p>An empty log in the place of a missing directory must not displace the log on that disk. After a power cut, the
 * metadata still names a leader whose disk may be missing too. So the broker reports the new directory only when the
 * replica has fetched records or joined the ISR.
 *
 * <p>The only replica of a partition is never reported, because there is no better one.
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
     * Whether an empty log may be created for a replica. If the controller counts on the log of an earlier process, it
     * must learn of the loss first. Otherwise a crash would leave an empty log that passes for a complete one.
    */
    boolean mayCreateLog(Replica replica, PartitionImage partition, boolean isDirectoryGone) {
        if (!replica.isOlderThanProcess() || !mustReport(partition)) {
            return true;
        } else if (partition.mayBeElected(brokerId) || isDirectoryGone && !partition.hasLeader()) {
            report(replica, "its log is gone");
            return false;
        } else if (isDirectoryGone && replica.lossReport() == LossReport.NONE) {
            replica.setLossReport(LossReport.DEFERRED);
        }
        return true;
    }

    /** A replica's log has changed. */
    void onChanged(Replica replica) {
        if (replica.lossReport() == LossReport.DEFERRED && replica.requireLog().sizeBytes() > 0) {
            replica.setLossReport(LossReport.NONE);
            reportDirectory(replica);
        }
    }

    private void updateDeferred(Replica replica, PartitionImage partition) {
        if (partition.mayBeElected(brokerId) || DirectoryIds.isReserved(replica.assignedDirectory())) {
            replica.setLossReport(LossReport.NONE);
        } else if (!partition.hasLeader()) {
            replica.setLossReport(LossReport.NONE);
            replica.requireLog().damage().addMissingEnd();
        }
    }

    /** A replica has got its log, or another directory in the metadata. Marks a log of an earlier assignment. */
    void onAssigned(Replica replica) {
        PartitionLog log = replica.requireLog();
        if (isUnassigned(replica) && replica.metadata().replicas().size() > 1
                && !replica.metadata().mayBeElected(brokerId) && log.logStartOffset() < log.logEndOffset()) {
            probes.report(LOG, new ReplicaEvent.FoundOutdatedLog(replica.name(), log.extent()));
            log.damage().setOutdated(true);
        }
    }

    /** A truncation is durable. It may have removed outdated records. */
    void onAppendable(Replica replica) {
        if (isUnassigned(replica) && !replica.requireLog().damage().isEndMissing()) {
            reportDirectory(replica);
        }
    }

    private static boolean isUnassigned(Replica replica) {
        return replica.assignedDirectory().equals(DirectoryIds.UNASSIGNED);
    }

    /** Tells the controller what it does not know of a replica with a log. Returns whether it may lead or follow. */
    boolean update(Replica replica, PartitionImage partition) {
        PartitionLog log = replica.requireLog();
        if (partition.mayBeElected(brokerId)) {
            log.damage().setOutdated(false);
        }
        if (replica.lossReport() == LossReport.DEFERRED) {
            updateDeferred(replica, partition);
        }
        if (log.damage().isEndMissing() && mustReport(partition)) {
            report(replica, "its log lacks records that it had");
            return false;
        }
        log.damage().removeMissingEnd();
        boolean isIncomplete = partition.isIncomplete(brokerId);
        if (partition.needsUncleanRecovery() && log.isOnline()) {
            reports.repeatLogEnd(replica.id(), isIncomplete ? replica.assignedDirectory() : directoryToReport(replica),
                    LogEndReports.endOf(log, partition.leaderEpoch()));
        } else {
            reports.stopLogEnd(replica.id());
        }
        if (isIncomplete && partition.elr().containsInt(brokerId)) {
            // Kafka's controller leaves it in the ELR, so only this directory keeps it from leading too early.
            return partition.isLedByOtherThan(brokerId);
        }
        if (isIncomplete ? partition.hasLeader() : replica.lossReport() != LossReport.DEFERRED) {
            reportDirectory(replica);
        }
        return !isIncomplete;
    }

    private void reportDirectory(Replica replica) {
        Uuid directory = directoryToReport(replica);
        if (!directory.equals(replica.assignedDirectory())) {
            reports.assign(replica.id(), directory);
        }
    }

    private Uuid directoryToReport(Replica replica) {
        PartitionLog log = replica.requireLog();
        boolean mayHaveOutdatedFiles = isUnassigned(replica) && (log.damage().isOutdated() || !log.isAppendable());
        // An offline directory is reported too. Otherwise the controller could elect a replica without a usable log.
        return mayHaveOutdatedFiles && log.isOnline() ? replica.assignedDirectory() : moves.directoryOf(replica);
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
