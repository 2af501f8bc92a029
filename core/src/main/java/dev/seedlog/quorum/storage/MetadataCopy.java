package dev.seedlog.quorum.storage;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.quorum.snapshot.BatchVisitor;
import dev.seedlog.quorum.snapshot.SnapshotReader;
import dev.seedlog.raft.ControlHistory;
import dev.seedlog.raft.ControlRecord;
import dev.seedlog.raft.OffsetAndEpoch;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.raft.VoterSet;
import dev.seedlog.raft.message.ControlRecords;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the usable part of a possibly corrupt metadata log: the newest valid snapshot, plus the valid batches that
 * follow the snapshot without a gap. No files are modified.
 */
public final class MetadataCopy {

    private final SnapshotReader files;
    private final RecordReader records;
    private final String directory;
    private final BatchVisitor visitor;
    private final TreeMap<SnapshotId, String> snapshots = new TreeMap<>();
    private final TreeMap<Long, String> segments = new TreeMap<>();
    private final ControlHistory controls = new ControlHistory(VoterSet.EMPTY);
    private SnapshotId snapshot = SnapshotId.NONE;
    private OffsetAndEpoch end = new OffsetAndEpoch(0, 0);
    private long lastTimestampMs = -1;
    private @Nullable CorruptFileException corruptSnapshot;
    private @Nullable CorruptFileException corruptSegment;
    /** The offset of the next batch to scan, whether or not that batch is usable. */
    private long scannedOffset;
    private long corruptOffset = Long.MAX_VALUE;

    private MetadataCopy(Disk disk, RecordReader records, String directory, BatchVisitor visitor) {
        this.files = new SnapshotReader(disk, records);
        this.records = records;
        this.directory = directory;
        this.visitor = visitor;
    }

    /**
     * Reads the files in a log's directory.
     *
     * @param ending the suffix shared by a set of quarantined files, or an empty string for the live files
     * @param verifyFrom segments from this offset on are verified even if the snapshot covers them
     * @param visitor receives the usable batches after the snapshot
     */
    public static MetadataCopy read(Disk disk, RecordReader records, String directory, String ending, long verifyFrom,
            BatchVisitor visitor) {
        MetadataCopy copy = new MetadataCopy(disk, records, directory, visitor);
        for (DirectoryEntry entry : disk.list(directory)) {
            if (entry.name().endsWith(ending)) {
                copy.add(entry.name().substring(0, entry.name().length() - ending.length()), entry.name());
            }
        }
        copy.readSnapshot();
        Long first = copy.segments.floorKey(Math.min(verifyFrom, copy.end.offset()));
        copy.segments.tailMap(first == null ? 0 : first).forEach(copy::readSegment);
        return copy;
    }

    /** Whether a file with this name is a segment or a snapshot. */
    public static boolean hasRecords(String name) {
        return SnapshotId.parse(name).isPresent() || isSegment(name);
    }

    private static boolean isSegment(String name) {
        return LogFileNames.offsetOf(name) >= 0 && LogFileNames.isFile(name, LogFileNames.offsetOf(name),
                LogFileNames.LOG);
    }

    private void add(String usualName, String name) {
        SnapshotId.parse(usualName).ifPresent(id -> snapshots.put(id, directory + "/" + name));
        if (isSegment(usualName)) {
            segments.put(LogFileNames.offsetOf(usualName), directory + "/" + name);
        }
    }

    private void readSnapshot() {
        for (Map.Entry<SnapshotId, String> each : snapshots.descendingMap().entrySet()) {
            try {
                SnapshotReader.Content content = files.readControls(each.getValue());
                snapshot = each.getKey();
                content.controls().forEach(control -> controls.add(control.at(snapshot.endOffset() - 1)));
                end = new OffsetAndEpoch(snapshot.endOffset(), snapshot.epoch());
                lastTimestampMs = content.lastContainedTimestampMs();
                return;
            } catch (CorruptFileException e) {
                corruptSnapshot = corruptSnapshot == null ? e : corruptSnapshot;
            }
        }
    }

    private void readSegment(long baseOffset, String path) {
        scannedOffset = baseOffset;
        long position = 0;
        while (position >= 0) {
            try {
                files.forEachBatch(path, position, this::take);
                return;
            } catch (CorruptFileException e) {
                corruptSegment = corruptSegment == null ? e : corruptSegment;
                corruptOffset = Math.min(corruptOffset, scannedOffset);
                boolean isCovered = end.offset() > 0 && end.offset() == snapshot.endOffset();
                position = isCovered ? files.findOffset(path, position + 1, end.offset()) : -1;
            }
        }
    }

    private void take(RecordBatch batch) {
        // The CRC does not cover the base offset, so a torn write can leave a valid batch with any base offset.
        scannedOffset += batch.lastOffsetDelta() + 1;
        if (batch.baseOffset() != end.offset() || batch.partitionLeaderEpoch() < end.epoch()) {
            return;
        }
        if (batch.isControl()) {
            List<ControlRecord> found = new ArrayList<>();
            ControlRecords.collect(records, batch, found);
            found.forEach(controls::add);
        }
        end = new OffsetAndEpoch(batch.nextOffset(), batch.partitionLeaderEpoch());
        lastTimestampMs = batch.maxTimestamp();
        visitor.onBatch(batch);
    }

    /**
     * Checks that the files are intact, apart from incomplete writes that a crash can leave behind.
     *
     * @param committedOffset the offset below which the log was committed and flushed
     * @throws CorruptFileException if the newest snapshot is corrupt, or committed records are corrupt or missing
     */
    public void requireIntact(long committedOffset) {
        if (corruptSnapshot != null) {
            throw corruptSnapshot;
        }
        if (end.offset() < committedOffset) {
            throw new CorruptFileException(corruptSegment == null ? directory : corruptSegment.path(), "the valid"
                    + " records end at offset " + end.offset() + ", but those below " + committedOffset
                    + " were committed");
        }
        if (corruptOffset < committedOffset) {
            throw corruptSegment;
        }
    }

    /** The snapshot that precedes the usable batches, or {@link SnapshotId#NONE}. */
    public SnapshotId snapshot() {
        return snapshot;
    }

    /** The path of {@link #snapshot()}, which must be present. */
    public String snapshotPath() {
        return requireNonNull(snapshots.get(snapshot));
    }

    /** The end of the usable records. */
    public OffsetAndEpoch end() {
        return end;
    }

    /** The wall-clock time of the last usable record, or -1. */
    public long lastTimestampMs() {
        return lastTimestampMs;
    }

    /** The voter sets and kraft.versions in the usable records. */
    public ControlHistory controls() {
        return controls;
    }
}
