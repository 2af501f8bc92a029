package dev.seedlog.replica;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.directory.QuarantineReason;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.metadata.storage.TopicTombstones;
import dev.seedlog.replica.LeaderEligibility.Fact;
import dev.seedlog.replica.report.DirectoryReports;
import dev.seedlog.replica.storage.LogDirectories;
import dev.seedlog.replica.storage.RecoveredLogs;
import dev.seedlog.replica.storage.TopicConfigs;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens each replica's log, by using the log recovered from disk or by creating a new log. Logs that belong to no
 * replica are quarantined. An empty log is not created while the replica's records may be in an offline directory or in
 * a log that failed to load.
 */
final class ReplicaLogOpener {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLogOpener.class);

    private final int brokerId;
    private final ReplicaManager replicas;
    private final ReplicaRoles roles;
    private final LogDirectories directories;
    private final TopicConfigs configs;
    private final DirectoryMoves moves;
    private final IncompleteReplicas incomplete;
    private final DirectoryReports reports;
    private final MissingDirectories missing;
    private final QuarantinedLogGuard quarantinedLogs;
    private RecoveredLogs recovered = new RecoveredLogs();

    ReplicaLogOpener(int brokerId, ReplicaManager replicas, ReplicaRoles roles, LogDirectories directories,
            TopicConfigs configs, DirectoryMoves moves, IncompleteReplicas incomplete,
            DirectoryReports reports) {
        this.brokerId = brokerId;
        this.replicas = replicas;
        this.roles = roles;
        this.directories = directories;
        this.configs = configs;
        this.moves = moves;
        this.incomplete = incomplete;
        this.reports = reports;
        this.missing = new MissingDirectories(brokerId, directories);
        this.quarantinedLogs = new QuarantinedLogGuard(brokerId, directories);
    }

    MissingDirectories missingDirectories() {
        return missing;
    }

    /** Takes the logs found on disk. */
    void recovered(RecoveredLogs found) {
        recovered = found;
    }

    /** Uses the log that was found on disk if it belongs to this topic, or creates one. */
    void open(Replica replica, PartitionImage partition) {
        TopicPartition name = nameOf(replica);
        Uuid assigned = replica.assignedDirectory();
        PartitionLog log = recovered.take(name, replica.topicId(), assigned, directories.isOffline(assigned));
        PartitionLog copy = recovered.takeCopy(name, replica.topicId());
        if (log == null && copy != null && directories.onlineIds().size() < directories.all().size()) {
            // Only the copy from a log directory move was found, so the original must be in an offline directory.
            recovered.failed(name);
        }
        if (log == null && recovered.hasFailed(name)) {
            unusable(replica, directories.isOffline(assigned) ? Fact.DIRECTORY_OFFLINE : Fact.LOAD_FAILED, "");
            return;
        }
        try {
            for (PartitionLog earlier : recovered.takeOthers(name, replica.topicId())) {
                QuarantineReason reason = QuarantineReason.of(earlier.topicId(), QuarantineReason.OTHER_TOPIC);
                if (!directories.quarantine(earlier, reason) && log == null && earlier.topicId().isZero()) {
                    // The log has no topic id, so its records may belong to this partition.
                    recovered.failed(name);
                }
            }
            if (log != null) {
                adopt(log, name, assigned);
            }
            if (log == null) {
                log = create(replica, name, partition, copy);
            } else if (log.topicId().isZero()) {
                log.checkpointing().rememberTopicId(replica.topicId());
            }
            if (log == null) {
                return;
            }
            boolean isMoving = copy != null && !copy.isClosed();
            if (isMoving && log.corruption().isEndMissing()
                    && requireNonNull(copy).logEndOffset() > log.logEndOffset()) {
                directories.quarantine(copy, QuarantineReason.UNFINISHED_COPY);
                isMoving = false;
            }
            replicas.onOpened(replica, log);
            if (isMoving) {
                moves.resume(replica, requireNonNull(copy));
            }
            quarantinedLogs.supersede(replica);
        } catch (LogDirectoryOffline e) {
            // If the replica has a log, only the log directory move failed, and the replica is still usable.
            if (replica.log() == null) {
                unusable(replica, Fact.DIRECTORY_OFFLINE, "");
            }
        }
    }

    /** Adopts a log found on disk, and quarantines any logs left over from its earlier directory moves. */
    private void adopt(PartitionLog log, TopicPartition name, Uuid assigned) {
        if (directories.isGone(assigned)) {
            // This log may be a stale leftover from a move to the missing directory.
            log.corruption().addMissingEnd();
        }
        for (PartitionLog former : recovered.takeFormer(name)) {
            directories.quarantine(former, QuarantineReason.MOVED);
        }
    }

    /**
     * Creates an empty log. If that is not currently safe or possible, takes the replica offline and returns null. If a
     * disk fails, another directory is tried. An unfinished copy whose original log is missing is quarantined.
     */
    private @Nullable PartitionLog create(Replica replica, TopicPartition name, PartitionImage partition,
            @Nullable PartitionLog copy) {
        LogStore assigned = directories.place(replica.assignedDirectory(),
                replica.lossReport() != LossReport.NONE || replica.mayBeginEmpty(brokerId), replicas.originOf(replica));
        if (assigned == null || recovered.hasFailed(name)) {
            unusable(replica, assigned == null ? Fact.DIRECTORY_OFFLINE : Fact.LOAD_FAILED, "");
            return null;
        }
        if (!missing.mayCreateLog(replica, assigned)) {
            unusable(replica, Fact.DIRECTORY_MISSING, MissingDirectories.markerOf(assigned));
            return null;
        }
        String quarantined = quarantinedLogs.findBlockingLog(replica);
        if (quarantined != null) {
            unusable(replica, Fact.LOG_QUARANTINED, quarantined);
            return null;
        }
        if (copy != null && !directories.quarantine(copy, QuarantineReason.UNFINISHED_COPY)) {
            recovered.failed(name);
            unusable(replica, Fact.LOAD_FAILED, copy.directory());
            return null;
        }
        if (!incomplete.mayCreateLog(replica, partition, directories.isGone(replica.assignedDirectory()))) {
            unusable(replica, Fact.LOG_MISSING, "");
            return null;
        }
        LogStore directory = moves.takePreferred(name, assigned);
        if (directory.hasDirectoryOf(name)) {
            LOG.error("Partition {}: {} has a log of this name that was not loaded; restart the broker", replica,
                    directory.path());
            unusable(replica, Fact.LOAD_FAILED, directory.path() + "/" + name);
            return null;
        }
        try {
            return directory.create(name, replica.topicId(), configs.log(replica.topic()), replicas);
        } catch (LogDirectoryOffline e) {
            LOG.warn("Partition {}: failed to create the log in {}: {}", replica, directory.path(), e.getMessage());
            return create(replica, name, partition, null);
        }
    }

    /**
     * Marks a replica whose log cannot be loaded or may be in an offline directory. If the controller could still elect
     * it, an offline directory is reported.
     */
    private void unusable(Replica replica, Fact reason, String path) {
        roles.takeOffline(replica, reason, path);
        Uuid assigned = replica.assignedDirectory();
        if (replica.lossReport() != LossReport.SENT && DirectoryIds.isOnline(assigned, directories.onlineIds())) {
            reports.assign(replica.id(), DirectoryIds.LOST);
        }
    }

    /** Deletes the logs of topics that were deleted while this broker was down. */
    void deleteLogsOf(TopicTombstones deletedTopics) {
        for (PartitionLog log : recovered.takeDeleted(deletedTopics)) {
            log.probes().report(LOG, new NodeEvent.DeletesLogOfDeletedTopic(log.directory(), log.topicId()));
            directories.delete(log, true);
        }
    }

    /** Quarantines logs that belong to no replica, because the partition was reassigned or the topic is unknown. */
    void renameStrayLogs() {
        for (PartitionLog stray : recovered.takeStrays()) {
            boolean moved = replicas.find(stray.topicId(), stray.partition().partition()) != null;
            quarantine(stray,
                    QuarantineReason.of(stray.topicId(), moved ? QuarantineReason.MOVED : QuarantineReason.NO_REPLICA));
        }
    }

    /** Closes a log and renames its directory, so that an operator can still read the records. */
    void quarantine(PartitionLog log, QuarantineReason reason) {
        try {
            directories.of(log).quarantine(log, reason);
            quarantinedLogs.onLogQuarantined();
        } catch (LogDirectoryOffline e) {
            LOG.warn("Failed to quarantine the log {}: {}", log.directory(), e.getMessage());
        }
    }

    /** Forgets a deleted replica, so that its startup state does not affect a later replica with the same name. */
    void onDeleted(Replica replica) {
        recovered.deleted(nameOf(replica));
        missing.onDeleted(replica);
    }

    private static TopicPartition nameOf(Replica replica) {
        return new TopicPartition(replica.topic(), replica.partition());
    }
}
