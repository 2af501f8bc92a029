package dev.seedlog.log.directory;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.CheckpointFile;
import dev.seedlog.log.file.CheckpointText;
import dev.seedlog.log.file.CleanerCheckpoints;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.file.OffsetCheckpoint;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.integrity.LogKind;
import dev.seedlog.log.recovery.RecoveryHints;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes a log directory's checkpoint files, which store the recovery point, log start offset, high watermark
 * and cleaner offset of every log. Entries for logs that have not been loaded yet are preserved when a file is
 * rewritten.
 */
final class DirectoryOffsets {

    private static final Logger LOGGER = LoggerFactory.getLogger(DirectoryOffsets.class);

    private final Disk disk;
    private final String directory;
    private final SortedMap<TopicPartition, LogOffsets> reported = new TreeMap<>();
    private final SortedMap<TopicPartition, PartitionLog> logs = new TreeMap<>();
    private final CheckpointFile recoveryPoints;
    private final CheckpointFile logStarts;
    private final CheckpointFile highWatermarks;
    private final CheckpointFile cleaned;
    private SortedMap<TopicPartition, Long> compacted = new TreeMap<>();
    private final SortedSet<TopicPartition> pointsNoted = new TreeSet<>();
    private final SortedSet<TopicPartition> startsNoted = new TreeSet<>();
    /** The logs whose log start offset this process has checkpointed. */
    private final SortedSet<TopicPartition> startsWritten = new TreeSet<>();
    /** Unloaded logs with an unknown log start offset. They are omitted from the checkpoint, not written as 0. */
    private final SortedSet<TopicPartition> startsUnknown = new TreeSet<>();
    /**
     * Unloaded logs that were last used by Kafka. While any remain, the recovery point checkpoint is written without a
     * checksum, as Kafka writes it.
     */
    private final SortedSet<TopicPartition> usedByKafka = new TreeSet<>();
    /** The checkpoints that were found without a checksum. */
    private final Set<String> withoutChecksum = new TreeSet<>();
    private boolean wasUsedByKafka;
    /** A hash of the high watermarks that were last written. */
    private long writtenWatermarks;
    private boolean watermarksReported = true;
    /** Whether a log's checkpointed high watermark may be higher than its actual high watermark. */
    private boolean watermarkLowered;
    /** Whether the cleaner checkpoint may still list a removed log. */
    private boolean cleanedOutdated;
    private boolean wereCheckpointsRead;
    private boolean pointsAreLost;
    private boolean compactionKnown;

    DirectoryOffsets(Disk disk, String directory) {
        this.disk = disk;
        this.directory = directory;
        this.recoveryPoints = CheckpointFile.inBackground(disk, directory, LogFileNames.RECOVERY_POINTS,
                this::encodePoints);
        this.logStarts = CheckpointFile.inBackground(disk, directory, LogFileNames.LOG_STARTS, this::encodeStarts);
        this.highWatermarks = CheckpointFile.inBackground(disk, directory, LogFileNames.HIGH_WATERMARKS,
                () -> OffsetCheckpoint.encode(offsets(LogOffsets::highWatermark)));
        this.cleaned = CheckpointFile.inBackground(disk, directory, LogFileNames.CLEANER_OFFSETS,
                () -> OffsetCheckpoint.encodeForCleaner(compacted, directory));
    }

    /**
     * Reads the checkpoints. A missing or corrupt checkpoint is treated as empty, which makes recovery scan more data
     * than would otherwise be necessary.
     *
     * @param ours whether Seedlog has registered with this directory; Kafka's cleaner checkpoint is less complete
     */
    void load(boolean ours) {
        SortedMap<TopicPartition, Long> points = read(LogFileNames.RECOVERY_POINTS);
        SortedMap<TopicPartition, Long> starts = read(LogFileNames.LOG_STARTS);
        SortedMap<TopicPartition, Long> watermarks = read(LogFileNames.HIGH_WATERMARKS);
        SortedMap<TopicPartition, Long> cleanedUpTo = read(LogFileNames.CLEANER_OFFSETS);
        pointsAreLost = points == null;
        wereCheckpointsRead = points != null && starts != null;
        compactionKnown = ours && cleanedUpTo != null;
        wasUsedByKafka = (!ours && points == null) || withoutChecksum.contains(LogFileNames.RECOVERY_POINTS)
                || withoutChecksum.contains(LogFileNames.HIGH_WATERMARKS);
        noteAll(points, pointsNoted);
        noteAll(starts, startsNoted);
        noteAll(watermarks, new TreeSet<>());
        compacted = cleanedUpTo == null ? new TreeMap<>() : cleanedUpTo;
        for (TopicPartition partition : reported.keySet()) {
            reported.put(partition, new LogOffsets(points == null ? LogOffsets.NOT_KNOWN : offset(points, partition),
                    offset(starts, partition), offset(watermarks, partition)));
        }
    }

    private void noteAll(@Nullable SortedMap<TopicPartition, Long> read, SortedSet<TopicPartition> noted) {
        if (read != null) {
            noted.addAll(read.keySet());
            read.keySet().forEach(partition -> reported.put(partition, new LogOffsets(0, 0, 0)));
        }
    }

    private static long offset(@Nullable SortedMap<TopicPartition, Long> read, TopicPartition partition) {
        return read == null ? 0 : read.getOrDefault(partition, 0L);
    }

    /** Reads a checkpoint; null if it is missing or corrupt. Kafka leaves an empty file until its first write. */
    private @Nullable SortedMap<TopicPartition, Long> read(String name) {
        String path = directory + "/" + name;
        byte[] bytes = SmallFiles.read(disk, path);
        if (bytes == null || bytes.length == 0) {
            return null;
        }
        try {
            SortedMap<TopicPartition, Long> offsets = OffsetCheckpoint.decode(path, bytes);
            if (!CheckpointText.hasChecksum(bytes)) {
                withoutChecksum.add(name);
            }
            return offsets;
        } catch (CorruptFileException e) {
            LOGGER.warn("{}; ignoring the file", e.getMessage());
            return null;
        }
    }

    /** Whether the recovery points and log starts could be read. */
    boolean wereCheckpointsRead() {
        return wereCheckpointsRead;
    }

    RecoveryHints hintsFor(TopicPartition partition, boolean clean, boolean hasHostRebooted) {
        LogOffsets offsets = reported.getOrDefault(partition, new LogOffsets(0, 0, 0));
        boolean known = compactionKnown || !LogKind.of(partition, directory).mayBeCompacted();
        long compactedBelow = compacted.getOrDefault(partition, known ? 0 : RecoveryHints.COMPACTED_ANYWHERE);
        boolean wasKafka = usedByKafka.contains(partition);
        // Kafka writes no inventory. Together with a recovery point of 0, that would imply a new log with no offset
        // gaps.
        long recoveryPoint = wasKafka && offsets.recoveryPoint() == 0 ? LogOffsets.NOT_KNOWN : offsets.recoveryPoint();
        return new RecoveryHints(recoveryPoint, offsets.logStartOffset(), offsets.highWatermark(),
                isStartKnown(partition), compactedBelow, wereCheckpointsRead,
                new RecoveryHints.LastRun(clean, hasHostRebooted, wasKafka));
    }

    /**
     * Whether a log's start offset is known. Kafka checkpoints the recovery point of every log, but checkpoints the log
     * start offset only if it is above the first segment's base offset.
     */
    private boolean isStartKnown(TopicPartition partition) {
        return wereCheckpointsRead && (startsNoted.contains(partition) || !pointsNoted.contains(partition));
    }

    /**
     * Removes the logs that are not {@code present}, because their offsets do not apply to later logs with the same
     * name. A crash may have removed a log from some of the checkpoints only.
     *
     * @param recreated the present logs whose entries may belong to a deleted log. Those entries are removed too, and
     *     recovery takes the log start offset from the log's inventory
     * @return whether there were any; {@link #writePoints} makes the removal durable
     */
    boolean keepOnly(Set<TopicPartition> present, Set<TopicPartition> recreated) {
        Set<TopicPartition> gone = new TreeSet<>(reported.keySet());
        gone.addAll(compacted.keySet());
        gone.removeIf(partition -> present.contains(partition) && !recreated.contains(partition));
        gone.forEach(this::remove);
        startsNoted.removeAll(recreated);
        if (wasUsedByKafka) {
            usedByKafka.addAll(present);
        }
        for (TopicPartition partition : present) {
            if (!isStartKnown(partition)) {
                startsUnknown.add(partition);
                reported.putIfAbsent(partition, new LogOffsets(pointsAreLost ? LogOffsets.NOT_KNOWN : 0, 0, 0));
            }
        }
        return !gone.isEmpty();
    }

    /** The logs that had committed or flushed records, according to the checkpoints. */
    List<TopicPartition> withRecords() {
        List<TopicPartition> found = new ArrayList<>();
        reported.forEach((partition, offsets) -> {
            if (Math.max(offsets.recoveryPoint(), offsets.highWatermark()) > offsets.logStartOffset()) {
                found.add(partition);
            }
        });
        return found;
    }

    /** Whether the recovery point of a log was read. */
    boolean hasRecoveryPoint(TopicPartition partition) {
        return pointsNoted.contains(partition);
    }

    void add(PartitionLog log) {
        onKnown(log.partition());
        logs.put(log.partition(), log);
    }

    void report(TopicPartition partition, LogOffsets offsets) {
        watermarksReported = true;
        onKnown(partition);
        LogOffsets before = reported.put(partition, offsets);
        watermarkLowered |= before != null && offsets.highWatermark() < before.highWatermark();
    }

    /** Called when a log is loaded or removed, so the checkpoints no longer need to mark its state as unknown. */
    private void onKnown(TopicPartition partition) {
        startsUnknown.remove(partition);
        usedByKafka.remove(partition);
    }

    long cleanedUpTo(TopicPartition partition) {
        return compacted.getOrDefault(partition, CleanerCheckpoints.NEVER);
    }

    void cleaned(TopicPartition partition, long offset, DiskDone done) {
        compacted.put(partition, offset);
        cleaned.write(done);
    }

    void remove(TopicPartition partition) {
        watermarksReported = true;
        cleanedOutdated |= compacted.remove(partition) != null;
        startsWritten.remove(partition);
        onKnown(partition);
        logs.remove(partition);
        watermarkLowered |= reported.remove(partition) != null;
    }

    SortedMap<TopicPartition, PartitionLog> logs() {
        return logs;
    }

    /** Encodes the recovery points. In a checkpoint without a checksum, {@link #hintsFor} reads 0 as unknown. */
    private byte[] encodePoints() {
        SortedMap<TopicPartition, Long> points = offsets(LogOffsets::recoveryPoint);
        boolean hasChecksum = usedByKafka.isEmpty() && !points.containsValue(LogOffsets.NOT_KNOWN);
        points.replaceAll((partition, point) -> Math.max(point, 0));
        return hasChecksum ? OffsetCheckpoint.encode(points) : OffsetCheckpoint.encodeWithoutChecksum(points);
    }

    /** Encodes the log start offset checkpoint, omitting logs whose start offset is unknown. */
    private byte[] encodeStarts() {
        SortedMap<TopicPartition, Long> starts = offsets(LogOffsets::logStartOffset);
        starts.keySet().removeAll(startsUnknown);
        return OffsetCheckpoint.encode(starts);
    }

    private SortedMap<TopicPartition, Long> offsets(ToLongFunction<LogOffsets> value) {
        for (PartitionLog log : logs.values()) {
            reported.put(log.partition(), log.checkpointedOffsets());
        }
        SortedMap<TopicPartition, Long> offsets = new TreeMap<>();
        reported.forEach((partition, of) -> offsets.put(partition, value.applyAsLong(of)));
        return offsets;
    }

    /**
     * Writes the recovery point checkpoint. If the checkpoint was lost, the write is skipped until every affected log
     * has been flushed. Writing a recovery point of 0 instead would make compaction gaps look like data loss after a
     * power failure. A readable checkpoint is always replaced, because recovery would trust its stale offsets.
     */
    private void writePointsFile(DiskDone done) {
        if (pointsAreLost && offsets(LogOffsets::recoveryPoint).containsValue(LogOffsets.NOT_KNOWN)) {
            done.onDone(null);
        } else {
            recoveryPoints.write(done);
        }
    }

    /** Makes recovery points, log starts and {@linkplain #writeOutdated outdated} checkpoints durable. */
    void writePoints(DiskDone done) {
        All all = new All(done);
        writePointsFile(all.another());
        logStarts.write(all.another());
        writeOutdated(all);
        all.onDone(null);
    }

    /**
     * Writes the high watermark checkpoint if any high watermark has decreased, and the cleaner checkpoint if a log was
     * removed. The old offsets must not apply to records that are appended from now on.
     */
    private void writeOutdated(All all) {
        if (watermarkLowered) {
            writeHighWatermarks(all.another());
        }
        if (cleanedOutdated) {
            cleanedOutdated = false;
            cleaned.write(all.another());
        }
    }

    /** Writes all checkpoints for the first time. From then on, they are complete. */
    void create(DiskDone done) {
        All all = new All(done);
        writePoints(all.another());
        cleaned.write(all.another());
        all.onDone(null);
    }

    /**
     * Persists the recovery points and any {@linkplain #writeOutdated outdated} checkpoints. If there is a new log,
     * also writes the log start offsets, because a log listed with only a recovery point is treated as having an
     * unknown start offset.
     */
    void writeRecoveryPoints(DiskDone done) {
        boolean logsAreNew = !startsWritten.containsAll(logs.keySet()) || !startsWritten.containsAll(reported.keySet());
        All all = new All(done);
        writePointsFile(all.another());
        if (logsAreNew) {
            writeLogStarts(all.another());
        }
        writeOutdated(all);
        all.onDone(null);
    }

    /**
     * Writes the log start offsets, and forces a rewrite of the checkpoints that are otherwise written only when they
     * change. This overwrites any corruption in those files.
     */
    void refresh(DiskDone done) {
        All all = new All(done);
        writeLogStarts(all.another());
        watermarksReported = true;
        if (compactionKnown || !compacted.isEmpty()) {
            cleaned.write(all.another());
        }
        all.onDone(null);
    }

    private void writeLogStarts(DiskDone done) {
        startsWritten.addAll(reported.keySet());
        startsWritten.addAll(logs.keySet());
        startsWritten.removeAll(startsUnknown);
        logStarts.write(done);
    }

    void writeHighWatermarks(DiskDone done) {
        watermarkLowered = false;
        writtenWatermarks = hashOfWatermarks();
        watermarksReported = false;
        highWatermarks.write(done);
    }

    /** Whether a high watermark may have changed since the last write. */
    boolean haveWatermarksMoved() {
        return watermarksReported || writtenWatermarks != hashOfWatermarks();
    }

    private long hashOfWatermarks() {
        long hash = logs.size();
        for (PartitionLog log : logs.values()) {
            hash = 31 * hash + log.checkpointedHighWatermark();
        }
        return hash;
    }

    /**
     * Combines several disk operations into one callback, which receives the first failure. The caller must call
     * {@link #onDone} once more after starting all operations.
     */
    private static final class All implements DiskDone {
        private final DiskDone done;
        private @Nullable DiskException failure;
        private int left = 1;

        private All(DiskDone done) {
            this.done = done;
        }

        /** Registers an additional operation, and returns its callback. */
        private All another() {
            left++;
            return this;
        }

        @Override
        public void onDone(@Nullable DiskException problem) {
            failure = failure == null ? problem : failure;
            if (--left == 0) {
                done.onDone(failure);
            }
        }
    }
}
