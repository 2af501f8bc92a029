package dev.seedlog.log.recovery;

import dev.seedlog.log.LogKind;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.producer.SnapshotFiles;
import java.util.List;

/**
 * The checkpointed offsets of a log, and how the last process ended. Recovery starts from them.
 *
 * @param recoveryPoint all records below it are flushed; 0 if unknown
 * @param logStartOffset the first offset that may be read; 0 if unknown
 * @param highWatermark the high watermark; 0 if unknown
 * @param startKnown whether this log start is certain: a checkpoint has it, or nothing of the log was durable yet
 * @param compactedBelow the end of the compacted part, where offsets may be missing; {@link #NOT_KNOWN} if it is
 *     unknown
 * @param pointsKnown whether the recovery points of the directory could be read
 * @param lastRun how the last process has left the log
 */
public record RecoveryHints(long recoveryPoint, long logStartOffset, long highWatermark, boolean startKnown,
        long compactedBelow, boolean pointsKnown, LastRun lastRun) {

    /** It is unknown whether the log was ever compacted, and up to which offset. */
    public static final long NOT_KNOWN = Long.MAX_VALUE;
    /** The most offsets that a power failure can remove. Older records were flushed long before. */
    private static final long MAX_OFFSETS_LOST = Integer.MAX_VALUE / 2;
    /** Nothing is known, so recovery reads and checks the whole log. */
    public static final RecoveryHints UNKNOWN =
            new RecoveryHints(0, 0, 0, false, NOT_KNOWN, false, new LastRun(false, false, true));

    /**
     * The end of the last process that used a log.
     *
     * @param clean whether its shutdown was clean, so that the whole log is flushed
     * @param machineWasBooted whether the machine was rebooted since, so that unflushed records may be lost
     * @param wasKafka whether it was Kafka, so that only Kafka's files are up to date
     */
    public record LastRun(boolean clean, boolean machineWasBooted, boolean wasKafka) {
    }

    /** Whether the last shutdown was clean. */
    public boolean clean() {
        return lastRun.clean;
    }

    boolean machineWasBooted() {
        return lastRun.machineWasBooted;
    }

    /** The end of the records that a crash cannot remove, because they were committed or flushed. */
    long heldUpTo() {
        return Math.max(recoveryPoint, highWatermark);
    }

    /**
     * Whether the files are those of the clean shutdown, which writes a producer snapshot at the log's end. A copy that
     * an operator took earlier may lack the leader epochs and the index entries of its last records.
     */
    boolean wasClosed(SnapshotFiles snapshots) {
        return clean() && (recoveryPoint <= 0 || snapshots.contains(recoveryPoint));
    }

    /** Whether the record at this offset was flushed, or has stayed in the page cache. */
    boolean survivesCrash(long offset) {
        return !machineWasBooted() || clean() || offset < recoveryPoint;
    }

    /**
     * The base offset of the last segment at or below the log start that has a producer snapshot. Retention deletes
     * nothing before that snapshot is durable, so no segment is missing after it.
     */
    long firstKept(List<Long> baseOffsets, SnapshotFiles snapshots) {
        long first = 0;
        for (long base : baseOffsets) {
            if (base <= logStartOffset && snapshots.contains(base)) {
                first = base;
            }
        }
        return first;
    }

    /** The base offset of the first segment that recovery must check after a crash. */
    long firstUntrusted(List<Long> baseOffsets, LogDraft log) {
        int number = 0;
        if (!log.epochs.entries().isEmpty() && maySkipFlushed(log.config)) {
            // The indexes of a segment that was rolled exactly at the recovery point may not be flushed.
            while (number + 1 < baseOffsets.size() && baseOffsets.get(number + 1) < recoveryPoint) {
                number++;
            }
        }
        return baseOffsets.isEmpty() ? 0 : baseOffsets.get(number);
    }

    /**
     * The end of the part where compaction may have removed records. This part only has committed records. An ISR
     * member that is truncated after it must keep its records, because it may be elected before it fetches again.
     *
     * <p>If the checkpoint has an offset after the log's end, the compacted records were truncated, or belonged to an
     * earlier log of this name. But the copy of a log may end before the offset, which is that of the original. A power
     * failure may also have removed the end of a compacted part.
     */
    long maybeCompactedBelow(LogDraft log) {
        if (compactedBelow == NOT_KNOWN) {
            return log.config.compacts() ? log.highWatermark : 0;
        }
        if (compactedBelow <= log.logEndOffset) {
            return compactedBelow;
        }
        return log.kind == LogKind.COPY || machineWasBooted() ? log.logEndOffset : 0;
    }

    /** The end of the compacted part in the cleaner checkpoint; 0 if it is not known. */
    long knownCompactedBelow() {
        return compactedBelow == NOT_KNOWN ? 0 : compactedBelow;
    }

    /**
     * The offset below which a log that is not compacted now may have gaps between segments. If it is unknown whether
     * it ever was compacted, a power failure is the more likely reason for a gap.
     */
    long gapsBelow() {
        return compactedBelow == NOT_KNOWN && machineWasBooted() ? 0 : compactedBelow;
    }

    /**
     * Whether recovery may skip the segments below the recovery point. If the log start is unknown, it has to look for
     * a gap among them, unless compaction may have caused one anywhere.
     */
    boolean maySkipFlushed(LogConfig config) {
        return pointsKnown && (startKnown || config.compacts() || gapsBelow() == NOT_KNOWN);
    }

    /**
     * Whether the records before a segment were deleted, if there is a gap between them and the segment. If the log
     * start is unknown, a gap among flushed records shows this: a power failure cannot cause one there. Compaction can.
     *
     * <p>If checkpoints are lost, the latest producer snapshot shows how far the log was flushed, because it is written
     * after the records below it. A truncation that was not complete may have left an outdated one.
     */
    boolean isDeletedBeforeHoleAt(long baseOffset, SnapshotFiles snapshots, boolean wasTruncating) {
        boolean isFlushed = baseOffset <= recoveryPoint
                || !pointsKnown && !wasTruncating && baseOffset <= snapshots.latest(Long.MAX_VALUE);
        return baseOffset <= logStartOffset || !startKnown && isFlushed && baseOffset > gapsBelow();
    }

    /**
     * Whether a power failure has removed a segment between {@code expectedOffset} and the segment at {@code
     * baseOffset}. Compaction also causes gaps, but not above the recovery point. A segment may also begin far after
     * the log's end, if the offset of its first batch was too large for the previous segment.
     *
     * @param isCopy whether the log is a copy for another log directory. Then each gap counts, because the records can
     *     be copied again
     */
    boolean isSegmentLostBefore(long baseOffset, long expectedOffset, boolean isCopy) {
        long missing = baseOffset - expectedOffset;
        return machineWasBooted() && !clean() && missing > 0
                && (isCopy || pointsKnown && baseOffset > recoveryPoint && missing <= MAX_OFFSETS_LOST);
    }

    /** The hints for a metadata log that Kafka has written, which keeps no checkpoints of it. */
    public static RecoveryHints ofKafkasMetadata() {
        return new RecoveryHints(LogOffsets.NOT_KNOWN, 0, 0, false, 0, false, new LastRun(false, false, true));
    }
}
