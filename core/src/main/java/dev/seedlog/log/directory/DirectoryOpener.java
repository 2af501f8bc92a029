package dev.seedlog.log.directory;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.log.file.DirectoryHealth;
import dev.seedlog.log.file.FileReplacement;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.recovery.RecoveryHints;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a locked {@link LogDirectory}. It reads what the previous process left behind, and then makes the directory
 * safe for appends: it writes any missing files, deletes the clean shutdown marker, removes nonexistent logs from the
 * checkpoints, and completes interrupted deletions. It keeps its findings for log recovery.
 */
final class DirectoryOpener {

    private static final Logger LOGGER = LoggerFactory.getLogger(DirectoryOpener.class);

    private final ShardEnv env;
    private final String path;
    private final DirectoryHealth health;
    private final DirectoryOffsets offsets;
    private final DurabilityMarker run;
    private final Runnable onOpened;
    @LateInit
    private PartitionDirectories found;
    private boolean stoppedCleanly;
    private long stoppedAtBrokerEpoch = CleanShutdownMarker.NO_EPOCH;
    private boolean hasOnlyKafkasMetadata;
    private int pendingWrites;
    /** Whether the checkpoints on disk list logs that no longer exist. */
    private boolean outdated;

    DirectoryOpener(ShardEnv env, String path, DirectoryHealth health, DirectoryOffsets offsets, DurabilityMarker run,
            Runnable onOpened) {
        this.env = env;
        this.path = path;
        this.health = health;
        this.offsets = offsets;
        this.run = run;
        this.onOpened = onOpened;
    }

    /** Reads the markers, the checkpoints and the list of logs. */
    void read(DirectoryEpoch directoryEpoch) {
        byte[] marker = SmallFiles.read(env.disk(), path + "/" + LogFileNames.CLEAN_SHUTDOWN);
        if (marker != null) {
            stoppedCleanly = true;
            stoppedAtBrokerEpoch = CleanShutdownMarker.decode(marker);
        }
        run.load(stoppedCleanly, stoppedAtBrokerEpoch);
        directoryEpoch.load();
        offsets.load(run.isOurs());
        found = PartitionDirectories.list(env.disk(), path);
    }

    /**
     * Starts the writes that must be durable before any append. Call after {@link #read}.
     *
     * @param newIdentity the new content of {@code meta.properties}, or null if it is unchanged
     */
    void prepareForAppends(@Nullable MetaProperties newIdentity, BooleanSupplier isMetadataOfKafka) {
        List<TopicPartition> partitions = List.copyOf(found.names().keySet());
        Set<TopicPartition> present = new TreeSet<>(partitions);
        boolean complete = hasAllLogs(present);
        // After a crash, the checkpoints may still hold the offsets of a deleted log with the same name.
        Set<TopicPartition> recreated = new TreeSet<>(partitions);
        recreated.removeIf(partition -> stoppedCleanly || !found.isRecreated(partition,
                directory -> PartitionMetadata.read(env.disk(), env.probes(), directory)));
        hasOnlyKafkasMetadata = partitions.size() == 1 && partitions.get(0).isMetadata()
                && isMetadataOfKafka.getAsBoolean();
        present.removeIf(partition -> hasOnlyKafkasMetadata);
        outdated = offsets.keepOnly(present, recreated);
        pendingWrites = 1;
        if (newIdentity != null) {
            pendingWrites++;
            FileReplacement.start(env.disk(), path, LogFileNames.META_PROPERTIES, newIdentity.encode(),
                    this::onWritten);
        }
        if (partitions.isEmpty() && !offsets.wereCheckpointsRead()) {
            pendingWrites++;
            offsets.create(this::onWritten);
        }
        if (stoppedCleanly) {
            run.keep(this::dropMarker);
        } else if (!complete) {
            run.keep(this::onWritten);
        } else {
            env.disk().flushDirectory(path, this::onWritten);
        }
    }

    /**
     * Deletes the clean shutdown marker before anything is appended: after a crash the marker would make recovery trust
     * unflushed records.
     */
    private void dropMarker(@Nullable DiskException failure) {
        if (failure != null) {
            onWritten(failure);
            return;
        }
        try {
            env.disk().delete(path + "/" + LogFileNames.CLEAN_SHUTDOWN);
            env.disk().flushDirectory(path, this::onWritten);
        } catch (DiskException e) {
            health.fail("opening", e);
        }
    }

    /**
     * Checks that every log with records in the checkpoints still exists. If a log has disappeared, the broker must not
     * become leader with an empty log, because the other replicas would truncate their records.
     */
    private boolean hasAllLogs(Set<TopicPartition> present) {
        List<TopicPartition> missing = offsets.withRecords();
        missing.removeAll(present);
        missing.removeIf(found::isRenamed);
        // Kafka leaves a stale high watermark entry when the last log in a directory is removed.
        missing.removeIf(partition -> stoppedCleanly && !offsets.hasRecoveryPoint(partition));
        if (missing.isEmpty()) {
            return true;
        }
        env.probes().report(LOGGER, new NodeEvent.FoundLogsMissing(path, List.copyOf(missing)));
        run.distrust();
        return false;
    }

    private void onWritten(@Nullable DiskException failure) {
        if (failure != null) {
            health.fail("opening", failure);
        } else if (--pendingWrites == 0 && health.isOnline()) {
            if (outdated) {
                forgetMissingLogs();
            } else if (deleteLeftovers()) {
                onOpened.run();
            }
        }
    }

    /**
     * Removes nonexistent logs from the checkpoints. This must happen before a new log reuses such a name, and before
     * renamed directories are deleted, because those directories distinguish deleted logs from lost logs. Any lost log
     * has already been recorded in the durability marker.
     */
    private void forgetMissingLogs() {
        outdated = false;
        pendingWrites = 1;
        try {
            offsets.writePoints(this::onWritten);
        } catch (DiskException e) {
            health.fail("opening", e);
        }
    }

    /** Deletes the directories that were renamed for deletion. The renames are durable by now. */
    private boolean deleteLeftovers() {
        try {
            found.deleted().forEach(directory -> LogDeleter.deleteNow(env.disk(), directory, false));
        } catch (DiskException e) {
            health.fail("completing the deletions of an earlier process", e);
        }
        return health.isOnline();
    }

    /** The checkpointed offsets of a log that is about to be loaded. */
    RecoveryHints hintsFor(TopicPartition partition) {
        return hasOnlyKafkasMetadata && partition.isMetadata() ? RecoveryHints.ofKafkasMetadata()
                : offsets.hintsFor(partition, stoppedCleanly, run.hasHostRebooted());
    }

    PartitionDirectories found() {
        return found;
    }

    boolean stoppedCleanly() {
        return stoppedCleanly;
    }

    long stoppedAtBrokerEpoch() {
        return stoppedAtBrokerEpoch;
    }
}
