package dev.seedlog.log.producer;

import dev.seedlog.env.Disk;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.segment.SegmentList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Tracks the producer snapshot files in a partition directory by offset. */
public final class SnapshotFiles {

    /** Indicates that there is no snapshot. */
    static final long NONE = -1;

    private final Disk disk;
    private String directory;
    private final TreeSet<Long> offsets = new TreeSet<>();

    /** Creates the list for a partition's directory. {@link #add} fills it. */
    public SnapshotFiles(Disk disk, String directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** The partition's directory was renamed. */
    public void directoryRenamed(String newDirectory) {
        directory = newDirectory;
    }

    /** Registers the snapshot file at this offset. */
    public void add(long offset) {
        offsets.add(offset);
    }

    /** Whether there is no snapshot. */
    public boolean isEmpty() {
        return offsets.isEmpty();
    }

    /** Whether there is a snapshot at this offset. */
    public boolean contains(long offset) {
        return offsets.contains(offset);
    }

    /** Reads the snapshot at this offset, and returns whether it exists and its checksum is valid. */
    public boolean isValid(long offset) {
        return read(offset) != null;
    }

    /**
     * Returns an offset below which every transactional record has its marker before {@code limit}, according to the
     * latest snapshot at or below {@code limit}. Returns 0 if that snapshot is missing or corrupt.
     */
    public long decidedBelow(long limit) {
        long offset = latest(limit);
        List<ProducerEntry> producers = read(offset);
        return producers == null ? 0 : producers.stream().mapToLong(ProducerEntry::transactionFirstOffset)
                .filter(first -> first != ProducerEntry.NO_TRANSACTION).min().orElse(offset);
    }

    /** Returns null if the snapshot is missing or corrupt. */
    @Nullable List<ProducerEntry> read(long offset) {
        try {
            byte[] bytes = contains(offset) ? SmallFiles.read(disk, path(offset)) : null;
            return bytes == null ? null : ProducerSnapshot.decode(path(offset), bytes);
        } catch (CorruptFileException e) {
            return null;
        }
    }

    /** The latest snapshot up to {@code limit}, or {@link #NONE}. */
    public long latest(long limit) {
        Long found = offsets.floor(limit);
        return found == null ? NONE : found;
    }

    /** Deletes the snapshots above {@code offset}. */
    public void deleteAbove(long offset) {
        List.copyOf(offsets.tailSet(offset, false)).forEach(this::delete);
    }

    /** Deletes the snapshots between two offsets, both exclusive. */
    public void deleteBetween(long fromOffset, long toOffset) {
        List.copyOf(offsets.subSet(fromOffset, false, toOffset, false)).forEach(this::delete);
    }

    public void deleteAll() {
        List.copyOf(offsets).forEach(this::delete);
    }

    /** Deletes the snapshot at {@code offset}, if there is one. */
    public void delete(long offset) {
        if (offsets.remove(offset)) {
            SmallFiles.deleteIfExists(disk, path(offset));
        }
    }

    public String path(long offset) {
        return LogFileNames.file(directory, offset, LogFileNames.SNAPSHOT);
    }

    /**
     * Deletes the snapshots that are not at the start of a segment, except the latest. They will never be needed.
     *
     * @param firstBaseOffset the start of the first segment. If that segment is missing, its repair needs the snapshot
     */
    public void deleteStrays(SegmentList segments, long firstBaseOffset) {
        for (long offset : List.copyOf(offsets)) {
            if (!segments.hasBase(offset) && offset != firstBaseOffset && offset != offsets.last()) {
                delete(offset);
            }
        }
    }
}
