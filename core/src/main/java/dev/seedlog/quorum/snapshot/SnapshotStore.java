package dev.seedlog.quorum.snapshot;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.raft.SnapshotId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Manages the snapshot files in the metadata log directory. A new snapshot is written to a temporary file, flushed and
 * renamed. The snapshot becomes available only after the directory has also been flushed.
 */
public final class SnapshotStore {

    private static final String DELETED_SUFFIX = SnapshotId.SUFFIX + ".deleted";

    private final Disk disk;
    private final String directory;
    private final TreeMap<SnapshotId, Long> sizes = new TreeMap<>();
    private SnapshotId downloading = SnapshotId.NONE;
    private @Nullable DiskFile download;
    private int finishing;

    public SnapshotStore(Disk disk, String directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Scans the directory for snapshots, and removes files that are incomplete or marked for deletion. */
    public void open() {
        sizes.clear();
        for (DirectoryEntry entry : disk.list(directory)) {
            Optional<SnapshotId> finished = SnapshotId.parse(entry.name());
            if (entry.directory()) {
                continue;
            }
            if (finished.isPresent()) {
                DiskFile file = disk.open(directory + "/" + entry.name(), OpenMode.READ);
                sizes.put(finished.get(), file.size());
                file.close();
            } else if (entry.name().endsWith(SnapshotId.PART_SUFFIX) || entry.name().endsWith(DELETED_SUFFIX)) {
                disk.delete(directory + "/" + entry.name());
            }
        }
    }

    /** All complete snapshots, ascending. */
    List<SnapshotId> ids() {
        return new ArrayList<>(sizes.keySet());
    }

    public SnapshotId latest() {
        return sizes.isEmpty() ? SnapshotId.NONE : sizes.lastKey();
    }

    SnapshotId oldest() {
        return sizes.isEmpty() ? SnapshotId.NONE : sizes.firstKey();
    }

    /** The earliest snapshot that ends at or after an offset, or {@link SnapshotId#NONE}. */
    public SnapshotId earliestFrom(long offset) {
        SnapshotId found = sizes.ceilingKey(new SnapshotId(offset, 0));
        return found == null ? SnapshotId.NONE : found;
    }

    /** The latest snapshot that ends at or before an offset, or {@link SnapshotId#NONE}. */
    public SnapshotId upTo(long offset) {
        SnapshotId found = sizes.floorKey(new SnapshotId(offset, Integer.MAX_VALUE));
        return found == null ? SnapshotId.NONE : found;
    }

    /** The size of a snapshot, or -1 if it does not exist. */
    public long sizeBytes(SnapshotId id) {
        return sizes.getOrDefault(id, -1L);
    }

    public String path(SnapshotId id) {
        return directory + "/" + id.fileName();
    }

    /** The path of a snapshot that is not complete yet. */
    public String partPath(SnapshotId id) {
        return directory + "/" + id.partFileName();
    }

    /** Whether a snapshot is being made durable. */
    public boolean isWriting() {
        return finishing > 0;
    }

    /** Returns a byte range of a complete snapshot. The caller must release the region. */
    public FileRegion region(SnapshotId id, long position, int maxBytes) {
        DiskFile file = SnapshotReader.open(disk, path(id));
        try {
            return file.region(position, (int) Math.min(Math.max(1, maxBytes), sizeBytes(id) - position));
        } finally {
            file.close();
        }
    }

    /** Writes a snapshot, and calls {@code done} asynchronously once the snapshot is durable. */
    public void write(SnapshotId id, BufferSlice bytes, DiskDone done) {
        DiskFile file = create(id);
        file.write(0, new BufferSlice[] {bytes}, 1);
        finish(id, file, done);
    }

    /** Creates the file for a snapshot from the leader. */
    public void beginDownload(SnapshotId id) {
        endDownload();
        download = create(id);
        downloading = id;
    }

    /** Writes received bytes. */
    public void write(long position, BufferSlice bytes) {
        requireNonNull(download).write(position, new BufferSlice[] {bytes}, 1);
    }

    /** Deletes an incomplete snapshot. */
    public void abandonDownload(SnapshotId id) {
        if (downloading.equals(id)) {
            endDownload();
            disk.delete(partPath(id));
        }
    }

    /** Completes a snapshot download, and calls {@code done} asynchronously once the snapshot is durable. */
    public void finishDownload(SnapshotId id, DiskDone done) {
        DiskFile file = download;
        download = null;
        downloading = SnapshotId.NONE;
        finish(id, requireNonNull(file), done);
    }

    private void endDownload() {
        if (download != null) {
            download.close();
            download = null;
            downloading = SnapshotId.NONE;
        }
    }

    private DiskFile create(SnapshotId id) {
        return SmallFiles.recreate(disk, partPath(id));
    }

    private void finish(SnapshotId id, DiskFile file, DiskDone finished) {
        long size = file.size();
        finishing++;
        DiskDone done = failure -> {
            finishing--;
            finished.onDone(failure);
        };
        file.flush((generation, end, failure) -> {
            file.close();
            if (failure != null) {
                done.onDone(failure);
                return;
            }
            try {
                disk.rename(partPath(id), path(id));
                disk.flushDirectory(directory, problem -> {
                    if (problem == null) {
                        sizes.put(id, size);
                    }
                    done.onDone(problem);
                });
            } catch (DiskException e) {
                done.onDone(e);
            }
        });
    }

    /** Deletes all snapshots that end before an offset. */
    void deleteBefore(long offset) {
        while (!sizes.isEmpty() && sizes.firstKey().endOffset() < offset) {
            SnapshotId oldest = sizes.firstKey();
            sizes.remove(oldest);
            SmallFiles.deleteIfExists(disk, path(oldest));
        }
    }

    /** The total size of all snapshots. */
    long totalBytes() {
        long total = 0;
        for (long size : sizes.values()) {
            total += size;
        }
        return total;
    }

    public void close() {
        endDownload();
    }
}
