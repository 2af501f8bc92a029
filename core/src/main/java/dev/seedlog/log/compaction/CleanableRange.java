package dev.seedlog.log.compaction;

import dev.seedlog.log.config.CompactionConfig;
import dev.seedlog.log.file.CleanerCheckpoints;
import dev.seedlog.log.segment.Segment;
import java.util.List;

/**
 * The part of a log that can be compacted now, and its dirty ratio.
 *
 * @param firstDirtyOffset the offset at which the already compacted part ends
 * @param endOffset the end of the range, always on a segment boundary
 * @param cleanBytes the size of the part that was compacted before
 * @param dirtyBytes the size of the part that can be compacted now
 * @param overdueMs how far the oldest dirty record is past {@code max.compaction.lag.ms}; 0 if no record is overdue
 */
record CleanableRange(long firstDirtyOffset, long endOffset, long cleanBytes, long dirtyBytes, long overdueMs) {

    /**
     * The cleanable range of a log. It excludes the active segment, records above the last stable offset or the
     * recovery point, and records younger than {@code min.compaction.lag.ms}.
     *
     * @param cleanedUpTo the offset in the cleaner checkpoint, or {@link CleanerCheckpoints#NEVER}
     */
    static CleanableRange of(CompactableLog log, long cleanedUpTo, long nowMs) {
        long firstDirty = log.isInRange(cleanedUpTo) ? cleanedUpTo : log.logStartOffset();
        List<Segment> segments = log.segments();
        int active = segments.size() - 1;
        long limit = Math.min(log.cleanableEndOffset(), segments.get(active).baseOffset());
        CompactionConfig config = log.config().compaction();
        int firstDirtySegment = log.segmentNumberOf(firstDirty);
        long oldestDirtyMs = Long.MAX_VALUE;
        for (int number = firstDirtySegment; number < active; number++) {
            Segment segment = segments.get(number);
            // min.compaction.lag.ms (log.cleaner.min.compaction.lag.ms) protects young records.
            if (config.minLagMs() > 0 && segment.retentionTimestampMs() > nowMs - config.minLagMs()) {
                limit = Math.min(limit, segment.baseOffset());
            }
            // The first timestamp may need a disk read, and matters only if a record can be overdue.
            long firstMs = config.maxLagMs() < nowMs ? segment.firstBatchTimestampMs() : 0;
            oldestDirtyMs = firstMs > 0 ? Math.min(oldestDirtyMs, firstMs) : oldestDirtyMs;
        }
        // Segments are compacted as a whole.
        int end = log.segmentNumberOf(limit);
        long endOffset = segments.get(end).baseOffset();
        long clean = 0;
        long dirty = 0;
        for (int number = 0; number < end; number++) {
            Segment segment = segments.get(number);
            clean += segment.baseOffset() < firstDirty ? segment.sizeBytes() : 0;
            dirty += number >= firstDirtySegment ? segment.sizeBytes() : 0;
        }
        // Records older than max.compaction.lag.ms (log.cleaner.max.compaction.lag.ms) are overdue.
        long oldestAllowedMs = nowMs - Math.max(0, config.maxLagMs());
        return new CleanableRange(firstDirty, Math.max(firstDirty, endOffset), clean, dirty,
                oldestDirtyMs < oldestAllowedMs ? oldestAllowedMs - oldestDirtyMs : 0);
    }

    /** The dirty ratio: the part of the range that was not compacted before. */
    double ratio() {
        return dirtyBytes == 0 ? 0 : (double) dirtyBytes / (cleanBytes + dirtyBytes);
    }

    /** Whether the log should be compacted now. */
    boolean isDue(CompactionConfig config) {
        // The threshold is min.cleanable.dirty.ratio (log.cleaner.min.cleanable.ratio).
        return dirtyBytes > 0 && (overdueMs > 0 || ratio() > config.minCleanableRatio());
    }
}
