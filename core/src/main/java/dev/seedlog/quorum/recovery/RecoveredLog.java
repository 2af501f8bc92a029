package dev.seedlog.quorum.recovery;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.log.directory.MetaProperties;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.FileReplacement;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.OffsetCheckpoint;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.quorum.storage.CommittedOffsetFile;
import dev.seedlog.quorum.storage.MetadataLogOpener;
import dev.seedlog.quorum.storage.QuorumStateStore;
import dev.seedlog.raft.QuorumStateFile;
import dev.seedlog.raft.SnapshotId;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Installs a surviving copy of the metadata log on a stopped node during quorum recovery. The new log is first written
 * and flushed in a staging directory that nodes ignore. The old directory is then quarantined, and the staging
 * directory is renamed into place. An interrupted run can safely be repeated.
 */
final class RecoveredLog {

    /** The reason label that is included in the name of the quarantined directory. */
    static final String REASON = "before-recover";

    private final Disk disk;
    private final String logDirectory;
    private final SurvivingCopy copy;
    private final Uuid unique;
    private final ArrayDeque<Consumer<DiskDone>> steps = new ArrayDeque<>();
    private byte[] segment;

    RecoveredLog(ShardEnv env, String logDirectory, SurvivingCopy copy) {
        this.disk = env.disk();
        this.logDirectory = logDirectory;
        this.copy = copy;
        this.unique = new Uuid(env.random().nextLong(), env.random().nextLong());
        this.segment = copy.batchBytes();
    }

    /** Appends a batch after the batches from the surviving copy. */
    void append(BufferSlice batch) {
        int position = segment.length;
        segment = Arrays.copyOf(segment, position + batch.lengthBytes());
        batch.buffer().getBytes(batch.offset(), segment, position, batch.lengthBytes());
    }

    /**
     * Writes the files.
     *
     * @param quorumState the content of {@code quorum-state}
     * @param identity the content of {@code meta.properties}; null to leave the file as it is
     */
    void install(byte[] quorumState, @Nullable MetaProperties identity, DiskDone done) {
        SnapshotId snapshot = copy.files().snapshot();
        long startOffset = Math.max(0, snapshot.endOffset());
        long endOffset = copy.files().end().offset();
        long committedOffset = Math.max(startOffset, Math.min(copy.committedOffset(), endOffset));
        String staged = quarantined("recovering");
        disk.createDirectories(staged);
        if (snapshot.isPresent()) {
            write(staged, snapshot.fileName(),
                    requireNonNull(SmallFiles.read(disk, copy.files().snapshotPath(), Integer.MAX_VALUE)));
        }
        write(staged, LogFileNames.file("", startOffset, LogFileNames.LOG).substring(1), segment);
        write(staged, LogFileNames.PARTITION_METADATA, PartitionMetadata.encode(Uuid.METADATA_TOPIC_ID));
        write(staged, QuorumStateFile.NAME, QuorumStateStore.withChecksum(quorumState));
        write(staged, CommittedOffsetFile.FILE, CommittedOffsetFile.encode(committedOffset));
        checkpoint(LogFileNames.HIGH_WATERMARKS, committedOffset);
        checkpoint(LogFileNames.RECOVERY_POINTS, endOffset);
        checkpoint(LogFileNames.LOG_STARTS, startOffset);
        steps.add(next -> exchange(staged, next));
        if (identity != null) {
            // Write meta.properties last, because a static voter does not start without this file.
            write(logDirectory, LogFileNames.META_PROPERTIES, identity.encode());
        }
        runNext(done);
    }

    private String quarantined(String reason) {
        return logDirectory + "/" + LogFileNames.strayDirectory(MetadataLogOpener.PARTITION, reason, unique);
    }

    private void write(String directory, String name, byte[] content) {
        steps.add(next -> FileReplacement.start(disk, directory, name, content, next));
    }

    /** Replaces the offset of the old log in a checkpoint. Nodes ignore a checkpoint that is missing or corrupt. */
    private void checkpoint(String name, long offset) {
        String path = logDirectory + "/" + name;
        try {
            byte[] bytes = SmallFiles.read(disk, path);
            if (bytes != null && bytes.length > 0) {
                SortedMap<TopicPartition, Long> offsets = OffsetCheckpoint.decode(path, bytes);
                offsets.put(MetadataLogOpener.PARTITION, offset);
                write(logDirectory, name, OffsetCheckpoint.encode(offsets));
            }
        } catch (CorruptFileException e) {
            // Nodes ignore a corrupt checkpoint, so its stale offset cannot affect the new log.
        }
    }

    private void exchange(String staged, DiskDone done) {
        String inUse = logDirectory + "/" + MetadataLogOpener.PARTITION;
        if (disk.exists(inUse)) {
            disk.rename(inUse, quarantined(REASON));
        }
        disk.rename(staged, inUse);
        disk.flushDirectory(logDirectory, done);
    }

    private void runNext(DiskDone done) {
        try {
            steps.poll().accept(failure -> {
                if (failure != null || steps.isEmpty()) {
                    done.onDone(failure);
                } else {
                    runNext(done);
                }
            });
        } catch (DiskException e) {
            done.onDone(e);
        }
    }
}
