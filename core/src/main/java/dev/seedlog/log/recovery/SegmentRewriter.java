package dev.seedlog.log.recovery;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.CorruptionMarker;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.segment.CorruptRange;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.record.MutableRecordBatch;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rewrites a segment without its corrupt ranges while the broker is stopped, and quarantines the corrupt bytes. If a
 * leader epoch starts within a removed range, an empty batch is written at that offset, because replicas build their
 * leader epoch caches from the batches (KIP-101).
 *
 * @param ranges the ranges to remove, in ascending order
 */
record SegmentRewriter(StoppedLog log, Segment segment, List<CorruptRange> ranges) {

    private static final int CHUNK_BYTES = 1_024 * 1_024;

    /**
     * Writes the new segment file and the quarantine files, and adds the open files to {@code unflushed}. If the new
     * file never replaces the segment, recovery deletes it.
     */
    void prepare(String strayEnding, List<DiskFile> unflushed) {
        // The marker makes the next recovery rebuild the indexes and producer state from this segment onward.
        new CorruptionMarker(CorruptionMarker.Kind.UNREPLAYED, segment.baseOffset()).put(log.context.disk(),
                log.directory());
        DiskFile copy = SmallFiles.recreate(log.context.disk(), path(segment.baseOffset()) + LogFileNames.CLEANED);
        unflushed.add(copy);
        int position = 0;
        for (CorruptRange range : ranges) {
            append(copy, position, range.startPosition());
            appendEpochStarts(copy, range);
            position = range.endPosition();
            if (!range.isHole()) {
                // The file may already exist: two ranges have the same start offset if the first range covers no
                // offsets.
                DiskFile quarantined =
                        log.context.disk().open(path(range.startOffset()) + strayEnding, OpenMode.CREATE);
                unflushed.add(quarantined);
                append(quarantined, range.startPosition(), range.endPosition());
            }
        }
        append(copy, position, segment.sizeBytes());
    }

    /** Renames the flushed copy to the segment's name. */
    void replace() {
        log.context.disk().rename(path(segment.baseOffset()) + LogFileNames.CLEANED, path(segment.baseOffset()));
    }

    private void append(DiskFile target, int fromPosition, int toPosition) {
        UnsafeBuffer chunk = new UnsafeBuffer(new byte[Math.min(CHUNK_BYTES, toPosition - fromPosition)]);
        for (long position = fromPosition; position < toPosition; position += CHUNK_BYTES) {
            int lengthBytes = (int) Math.min(CHUNK_BYTES, toPosition - position);
            if (segment.file().read(position, chunk, 0, lengthBytes) < lengthBytes) {
                throw new CorruptFileException(segment.file().path(), "it was truncated concurrently");
            }
            target.write(target.size(), new BufferSlice[] {new BufferSlice(chunk, 0, lengthBytes)}, 1);
        }
    }

    private void appendEpochStarts(DiskFile target, CorruptRange range) {
        LeaderEpochCache epochs = log.contents.epochs();
        epochs.entries().stream().map(EpochEntry::startOffset).distinct()
                .filter(offset -> range.overlaps(offset, offset + 1))
                .map(offset -> MutableRecordBatch.empty(offset, epochs.epochOf(offset)))
                .forEach(batch -> target.write(target.size(), new BufferSlice[] {batch}, 1));
    }

    private String path(long offset) {
        return LogFileNames.file(log.directory(), offset, LogFileNames.LOG);
    }
}
