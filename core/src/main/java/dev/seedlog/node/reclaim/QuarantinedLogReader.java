package dev.seedlog.node.reclaim;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.FileRegion;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.HeapReservation;
import dev.seedlog.env.OpenMode;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.RecordBatch;
import java.util.ArrayDeque;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads every byte of a quarantined log's segments, without relying on indexes or checkpoints. Slices are prefetched,
 * so the shard does not read cold data. A read error does not take the log directory offline, because an
 * operator may remove the files at any time.
 */
final class QuarantinedLogReader {
    private final Disk disk;
    private final String directory;
    private final ArrayDeque<String> segments = new ArrayDeque<>();
    private final BatchBuffer batches;
    /** The position of the current batch in the first remaining segment. */
    private long position;
    private int sliceBytes = BatchBuffer.SLICE_BYTES;
    private boolean isPrefetched;
    private @Nullable DiskException prefetchFailure;
    private long endOffset;
    private long lastWriteMs;

    QuarantinedLogReader(Disk disk, String directory, HeapReservation reservation) {
        this.batches = new BatchBuffer("the quarantined log", reservation);
        this.disk = disk;
        this.directory = directory;
        for (String name : disk.list(directory).stream().map(DirectoryEntry::name).sorted().toList()) {
            if (name.endsWith(LogFileNames.LOG)) {
                segments.add(name);
            } else if (name.endsWith(LogFileNames.SWAP)) {
                throw new UnverifiedLogException("the quarantined log has an unfinished compaction");
            }
        }
    }

    /** The current batch; null at the end of the log, or if {@link #load} must be called. */
    @Nullable RecordBatch current() {
        return batches.current();
    }

    boolean isAtEnd() {
        return segments.isEmpty();
    }

    /** The offset up to which the log has been read. */
    long endOffset() {
        return endOffset;
    }

    /** The time of the last write to the segment of the current batch. */
    long lastWriteMs() {
        return lastWriteMs;
    }

    void advance() {
        RecordBatch batch = requireNonNull(batches.current());
        if (batch.baseOffset() < endOffset) {
            throw batches.corruption();
        }
        endOffset = batch.nextOffset();
        position += batch.sizeBytes();
        batches.advance();
    }

    /** Takes one step towards the next batch, and then calls {@code done} with the number of bytes read. */
    void load(IntConsumer done) {
        if (prefetchFailure != null) {
            throw prefetchFailure;
        }
        DiskFile file = disk.open(directory + "/" + segments.element(), OpenMode.READ);
        try {
            endOffset = Math.max(endOffset, LogFileNames.offsetOf(segments.element()));
            int lengthBytes = (int) Math.min(sliceBytes, file.size() - position);
            if (lengthBytes <= 0) {
                segments.remove();
                position = 0;
                done.accept(0);
            } else if (isPrefetched) {
                read(file, lengthBytes);
                done.accept(lengthBytes);
            } else {
                isPrefetched = true;
                FileRegion region = file.region(position, lengthBytes);
                try {
                    file.prefetch(region, failure -> {
                        prefetchFailure = failure;
                        done.accept(0);
                    });
                } finally {
                    region.release();
                }
            }
        } finally {
            file.close();
        }
    }

    private void read(DiskFile file, int lengthBytes) {
        isPrefetched = false;
        lastWriteMs = disk.lastModifiedMs(file.path());
        batches.begin(file.read(position, batches.reserve(lengthBytes), 0, lengthBytes));
        RecordBatch first = batches.current();
        if (first == null) {
            if (lengthBytes < sliceBytes) {
                throw batches.corruption();
            }
            sliceBytes *= 2;
        } else if (first.sizeBytes() <= BatchBuffer.SLICE_BYTES) {
            sliceBytes = BatchBuffer.SLICE_BYTES;
        }
    }

    void close() {
        batches.close();
    }
}
