package dev.seedlog.replica;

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
 *
 * <p>{@link #open} has three steps: quarantine the logs of earlier topics with the same name, adopt or create the
 * replica's log, and resume an interrupted log directory move. A crash between two steps is safe, because quarantining
 * only renames a directory, and the next startup repeats all decisions from the directories that it finds.
 */
final class ReplicaLogOpener {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLogOpener.class);

    /** The result of opening a replica's log. */
    private sealed interface Result {
    }

    private record Opened(PartitionLog log) implements Result {
    }

    /** The replica must stay offline. {@code path} is the file that an operator must check, or empty. */
    private record Blocked(Fact reason, String path) implements Result {
    }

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
    /** The logs found at startup that no replica has claimed yet. */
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

    /** Opens or creates a replica's log. Takes the replica offline if neither is possible. */
    void open(Replica replica, PartitionImage partition) {
        TopicPartition name = replica.name();
        Uuid assigned = replica.assignedDirectory();
        PartitionLog found = recovered.take(name, replica.topicId(), assigned, directories.isOffline(assigned));
        PartitionLog copy = recovered.takeCopy(name, replica.topicId());
        try {
            Result result = found == null ? openMissing(replica, partition, copy) : adopt(replica, found);
            if (result instanceof Opened opened) {
                activate(replica, opened.log, copy);
            } else if (result instanceof Blocked blocked) {
                takeOffline(replica, blocked.reason, blocked.path);
            }
        } catch (LogDirectoryOffline e) {
            // If the replica has a log, only the log directory move failed, and the replica is still usable.
            if (replica.log() == null) {
                takeOffline(replica, Fact.DIRECTORY_OFFLINE, "");
            }
        }
    }

    /** Adopts a log found on disk, and quarantines any logs left over from its earlier directory moves. */
    private Result adopt(Replica replica, PartitionLog log) {
        quarantineEarlierTopics(replica);
        if (directories.isGone(replica.assignedDirectory())) {
            // This log may be a stale leftover from a move to the missing directory.
            log.corruption().addMissingEnd();
        }
        for (PartitionLog former : recovered.takeFormer(replica.name())) {
            directories.quarantine(former, QuarantineReason.MOVED);
        }
        if (log.topicId().isZero()) {
            log.rememberTopicId(replica.topicId());
        }
        return new Opened(log);
    }

    /** Handles a replica for which no log was loaded. */
    private Result openMissing(Replica replica, PartitionImage partition, @Nullable PartitionLog copy) {
        TopicPartition name = replica.name();
        if (copy != null && directories.onlineIds().size() < directories.all().size()) {
            // Only the copy from a log directory move was found, so the original must be in an offline directory.
            recovered.failed(name);
        }
        if (recovered.hasFailed(name)) {
            boolean isOffline = directories.isOffline(replica.assignedDirectory());
            return new Blocked(isOffline ? Fact.DIRECTORY_OFFLINE : Fact.LOAD_FAILED, "");
        }
        if (!quarantineEarlierTopics(replica)) {
            recovered.failed(name);
        }
        return create(replica, name, partition, copy);
    }

    /** Returns false if a log without a topic id remains, because its records may belong to this replica. */
    private boolean quarantineEarlierTopics(Replica replica) {
        boolean isClear = true;
        for (PartitionLog earlier : recovered.takeOthers(replica.name(), replica.topicId())) {
            QuarantineReason reason = QuarantineReason.of(earlier.topicId(), QuarantineReason.OTHER_TOPIC);
            if (!directories.quarantine(earlier, reason) && earlier.topicId().isZero()) {
                isClear = false;
            }
        }
        return isClear;
    }

    /**
     * Creates an empty log, if that is currently safe and possible. If a disk fails, another directory is tried. An
     * unfinished copy whose original log is missing is quarantined.
     */
    private Result create(Replica replica, TopicPartition name, PartitionImage partition,
            @Nullable PartitionLog copy) {
        LogStore assigned = directories.place(replica.assignedDirectory(),
                replica.lossReport() != LossReport.NONE || replica.mayBeginEmpty(brokerId), replicas.originOf(replica));
        if (assigned == null || recovered.hasFailed(name)) {
            return new Blocked(assigned == null ? Fact.DIRECTORY_OFFLINE : Fact.LOAD_FAILED, "");
        }
        if (!missing.mayCreateLog(replica, assigned)) {
            return new Blocked(Fact.DIRECTORY_MISSING, MissingDirectories.markerOf(assigned));
        }
        String quarantined = quarantinedLogs.findBlockingLog(replica);
        if (quarantined != null) {
            return new Blocked(Fact.LOG_QUARANTINED, quarantined);
        }
        if (copy != null && !directories.quarantine(copy, QuarantineReason.UNFINISHED_COPY)) {
            recovered.failed(name);
            return new Blocked(Fact.LOAD_FAILED, copy.directory());
        }
        if (!incomplete.prepareEmptyLog(replica, partition, directories.isGone(replica.assignedDirectory()))) {
            return new Blocked(Fact.LOG_MISSING, "");
        }
        LogStore directory = moves.takePreferred(name, assigned);
        if (directory.hasDirectoryOf(name)) {
            LOG.error("Partition {}: {} has a log of this name that was not loaded; restart the broker", replica,
                    directory.path());
            return new Blocked(Fact.LOAD_FAILED, directory.path() + "/" + name);
        }
        try {
            PartitionLog log = directory.create(name, replica.topicId(), configs.log(replica.topic()), replicas);
            incomplete.onEmptyLogCreated(replica, partition, log);
            return new Opened(log);
        } catch (LogDirectoryOffline e) {
            LOG.warn("Partition {}: failed to create the log in {}: {}", replica, directory.path(), e.getMessage());
            return create(replica, name, partition, null);
        }
    }

    /** Hands the log to the replica, and resumes the log directory move that has created {@code copy}, if any. */
    private void activate(Replica replica, PartitionLog log, @Nullable PartitionLog copy) {
        PartitionLog resumable = copy == null || copy.isClosed() ? null : copy;
        if (resumable != null && log.corruption().isEndMissing() && resumable.logEndOffset() > log.logEndOffset()) {
            // The copy may have the records that the log has lost.
            directories.quarantine(resumable, QuarantineReason.UNFINISHED_COPY);
            resumable = null;
        }
        replicas.onOpened(replica, log);
        if (resumable != null) {
            moves.resume(replica, resumable);
        }
        quarantinedLogs.supersede(replica);
    }

    /**
     * Marks a replica whose log cannot be loaded or may be in an offline directory. If the controller could still elect
     * it, an offline directory is reported.
     */
    private void takeOffline(Replica replica, Fact reason, String path) {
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
        recovered.deleted(replica.name());
        missing.onDeleted(replica);
    }
}
