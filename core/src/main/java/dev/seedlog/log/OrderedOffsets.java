package dev.seedlog.log;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.file.LogOffsets;

/**
 * The offsets of a loaded log. Appends, flushes, replication, retention and compaction each move some of them, often
 * turns after their decision. An outdated value could delete uncommitted records, or count unwritten ones as durable.
 * So each change is a method that keeps this order, and stops the node rather than break it:
 *
 * <pre>{@code
 * replication:   start         <= highWatermark  <= end
 * durability:    recoveryPoint <= flushedEnd     <= end
 * compaction:                     compactedBelow <= end
 * }</pre>
 *
 * <p>The rows are independent. With the end at 10, the high watermark may be 8 and the flushed end 3, because
 * replication commits records without a flush. DeleteRecords may then advance the start to 8, but not to 9. A
 * truncation to 2 lowers all four to 2.
 *
 * <p>{@link #gapsBelow} is in no row: a follower allows its leader's gaps before it appends the batches after them.
 */
final class OrderedOffsets {

    private final TopicPartition partition;
    private long start;
    private long highWatermark;
    private long recoveryPoint;
    private long flushedEnd;
    private long compactedBelow;
    private long gapsBelow;
    private long end;

    /** Starts with the offsets that recovery has fitted to the records. */
    OrderedOffsets(TopicPartition partition, RecoveredState.Offsets recovered) {
        this.partition = partition;
        this.start = recovered.logStartOffset();
        this.highWatermark = recovered.highWatermark();
        this.recoveryPoint = recovered.recoveryPoint();
        this.flushedEnd = Math.max(0, recovered.recoveryPoint());
        this.compactedBelow = recovered.compactedBelow();
        this.gapsBelow = recovered.gapsBelow();
        this.end = recovered.logEndOffset();
    }

    /** The first offset that may be read. */
    long start() {
        return start;
    }

    /** Records below this offset are committed. */
    long highWatermark() {
        return highWatermark;
    }

    /**
     * Below this offset everything that recovery needs is flushed too, so recovery trusts it. {@link
     * LogOffsets#NOT_KNOWN} from the loss of the checkpoint until the first flush.
     */
    long recoveryPoint() {
        return recoveryPoint;
    }

    /** Records below this offset survive a power cut. */
    long flushedEnd() {
        return flushedEnd;
    }

    /**
     * Compaction may have removed records below this offset; 0 if the log was never compacted. A truncation to a
     * smaller offset drops the whole log. The new leader may still have records that compaction removed here because
     * of records that the truncation removes.
     */
    long compactedBelow() {
        return compactedBelow;
    }

    /** See {@link LogView#gapsBelow}. It is durable before the log gets such a gap. */
    long gapsBelow() {
        return gapsBelow;
    }

    /** The offset after the last written record. */
    long end() {
        return end;
    }

    void advanceEnd(long offset) {
        Invariant.check(offset >= end, "log-end", partition, "the end moves back from offset %d to %d", end, offset);
        end = offset;
    }

    /** Deletes the records below an offset. They must be committed. */
    void advanceStart(long offset) {
        Invariant.check(offset >= start, "log-start", partition, "the start moves back from offset %d to %d", start,
                offset);
        Invariant.check(offset <= highWatermark, "log-start", partition,
                "records are deleted below offset %d, but only committed below %d", offset, highWatermark);
        start = offset;
    }

    /** Sets the high watermark to the nearest offset within the log. The leader's one may be beyond this log's end. */
    void setHighWatermark(long offset) {
        highWatermark = Math.max(start, Math.min(offset, end));
    }

    /** Raises the high watermark to an offset of this log, unless it is higher. */
    void advanceHighWatermark(long offset) {
        Invariant.check(offset <= end, "log-high-watermark", partition,
                "committed up to offset %d, but the log ends at %d", offset, end);
        highWatermark = Math.max(highWatermark, offset);
    }

    /** Raises the flushed end, and returns whether it was lower. */
    boolean advanceFlushedEnd(long offset) {
        Invariant.check(offset <= end, "log-flushed-end", partition,
                "flushed up to offset %d, but the log ends at %d", offset, end);
        boolean moves = offset > flushedEnd;
        flushedEnd = Math.max(flushedEnd, offset);
        return moves;
    }

    /** Raises the recovery point, unless it is higher. */
    void advanceRecoveryPoint(long offset) {
        Invariant.check(offset <= flushedEnd, "log-recovery-point", partition,
                "the recovery point moves to offset %d, but the log is flushed up to %d", offset, flushedEnd);
        recoveryPoint = Math.max(recoveryPoint, offset);
    }

    /** Raises the end of the compacted part, unless it is higher. */
    void advanceCompactedBelow(long offset) {
        Invariant.check(offset <= end, "log-compacted-end", partition,
                "compacted up to offset %d, but the log ends at %d", offset, end);
        compactedBelow = Math.max(compactedBelow, offset);
    }

    /** Raises {@link #gapsBelow}, unless it is higher. */
    void allowGapsBelow(long offset) {
        gapsBelow = Math.max(gapsBelow, offset);
    }

    /** Lowers {@link #gapsBelow} to the end. The truncation must be durable, or a crash could restore later gaps. */
    void forbidGapsAfterEnd() {
        gapsBelow = Math.min(gapsBelow, end);
    }

    /** Sets both bounds and fits the three rows to them. A log that is emptied may continue after its former end. */
    void truncate(long newStart, long newEnd) {
        end = newEnd;
        start = Math.min(newStart, end);
        setHighWatermark(highWatermark);
        flushedEnd = Math.min(flushedEnd, end);
        recoveryPoint = Math.min(recoveryPoint, end);
        compactedBelow = Math.min(compactedBelow, end);
    }

    /** Takes over the offsets of the log that this copy replaces. Both have the same bounds (log-copy-complete). */
    void continueFrom(OrderedOffsets original) {
        compactedBelow = original.compactedBelow;
        highWatermark = original.highWatermark;
        // The new name of the directory is not durable yet: after a power failure, the former files count.
        flushedEnd = Math.min(flushedEnd, original.flushedEnd);
        recoveryPoint = Math.min(recoveryPoint, original.recoveryPoint);
    }
}
