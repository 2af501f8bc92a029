package dev.seedlog.log;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.integrity.LogView;

/**
 * Holds the offsets of a loaded log and enforces their ordering. Appends, flushes, replication, retention and
 * compaction each update some of the offsets, often several event loop iterations after computing the new value. A
 * stale value could delete uncommitted records or mark unwritten records as durable. Every update therefore goes
 * through a method that preserves the following invariants, and crashes the node rather than violate them:
 *
 * <pre>{@code
 * replication:   start         <= highWatermark  <= end
 * durability:    recoveryPoint <= flushedEnd     <= end
 * compaction:                     compactedBelow <= end
 * }</pre>
 *
 * <p>The three invariants are independent. With a log end offset of 10, the high watermark may be 8 while the flushed
 * end offset is 3, because replication commits records without flushing them. DeleteRecords may then advance the log
 * start offset to 8, but not to 9. Truncating to offset 2 lowers all four offsets to 2.
 *
 * <p>{@link #gapsBelow} is unconstrained, because a follower must permit the leader's offset gaps before it appends the
 * batches that follow them.
 */
public final class OrderedOffsets {

    private final TopicPartition partition;
    /** Runs after the log end offset, or an offset that affects the checkpoints, may have changed. */
    private final Runnable onChanged;
    private long start;
    private long highWatermark;
    private long recoveryPoint;
    private long flushedEnd;
    private long compactedBelow;
    private long gapsBelow;
    private long end;
    private long truncations;
    private boolean isFileTruncationPending;

    /** Initializes the offsets with values that recovery has already reconciled with the records on disk. */
    OrderedOffsets(TopicPartition partition, RecoveredState.Offsets recovered, Runnable onChanged) {
        this.onChanged = onChanged;
        this.partition = partition;
        this.start = recovered.logStartOffset();
        this.highWatermark = recovered.highWatermark();
        this.recoveryPoint = recovered.recoveryPoint();
        this.flushedEnd = Math.max(0, recovered.recoveryPoint());
        this.compactedBelow = recovered.compactedBelow();
        this.gapsBelow = recovered.gapsBelow();
        this.end = recovered.logEndOffset();
        assert start <= highWatermark && highWatermark <= end : "recovery left the high watermark outside the log";
        assert recoveryPoint <= end : "recovery left the recovery point beyond the log end";
    }

    /** The first offset that may be read. */
    public long start() {
        return start;
    }

    /** Records below this offset are committed. */
    public long highWatermark() {
        return highWatermark;
    }

    /**
     * The offset below which both the records and their metadata files are flushed, so that recovery can trust them. If
     * the checkpoint was lost, this is {@link LogOffsets#NOT_KNOWN} until the first flush.
     */
    public long recoveryPoint() {
        return recoveryPoint;
    }

    /** Records below this offset survive a power failure. */
    public long flushedEnd() {
        return flushedEnd;
    }

    /**
     * The offset below which compaction may have removed records, or 0 if the log was never compacted. Truncating below
     * this offset discards the entire log. The reason is that the truncated records may have superseded older records,
     * which this replica has compacted away but the new leader may still have.
     */
    public long compactedBelow() {
        return compactedBelow;
    }

    /** See {@link LogView#gapsBelow}. The value is persisted before such a gap is created in the log. */
    public long gapsBelow() {
        return gapsBelow;
    }

    /** The offset after the last written record. */
    public long end() {
        return end;
    }

    /** The number of truncations so far. An offset that was read before a truncation may now refer to other records. */
    public long truncations() {
        return truncations;
    }

    /** Whether the files still contain the records that the latest truncation has removed from the log. */
    public boolean isFileTruncationPending() {
        return isFileTruncationPending;
    }

    void onFilesTruncated() {
        isFileTruncationPending = false;
    }

    void advanceEnd(long offset) {
        assert !isFileTruncationPending : "new records must not follow truncated records";
        Invariant.check(offset >= end, "log-end", partition, "the log end offset moved back from %d to %d",
                end, offset);
        end = offset;
        onChanged.run();
    }

    /** Advances the log start offset. The records below the new offset must be committed. */
    void advanceStart(long offset) {
        Invariant.check(offset >= start, "log-start", partition, "the log start offset moved back from %d to %d", start,
                offset);
        Invariant.check(offset <= highWatermark, "log-start", partition,
                "records are deleted below offset %d, but only committed below %d", offset, highWatermark);
        start = offset;
        onChanged.run();
    }

    /**
     * Sets the high watermark, clamped to the log's range. The leader's high watermark may exceed the local log end.
     */
    void setHighWatermark(long offset) {
        highWatermark = Math.max(start, Math.min(offset, end));
        onChanged.run();
    }

    /** Raises the high watermark; a lower offset is ignored. The offset must not exceed the log end offset. */
    void advanceHighWatermark(long offset) {
        Invariant.check(offset <= end, "log-high-watermark", partition,
                "committed up to offset %d, but the log ends at %d", offset, end);
        highWatermark = Math.max(highWatermark, offset);
        onChanged.run();
    }

    /** Advances the flushed end offset, and returns whether it changed. */
    boolean advanceFlushedEnd(long offset) {
        Invariant.check(offset <= end, "log-flushed-end", partition,
                "flushed up to offset %d, but the log ends at %d", offset, end);
        boolean moves = offset > flushedEnd;
        flushedEnd = Math.max(flushedEnd, offset);
        onChanged.run();
        return moves;
    }

    /** Raises the recovery point; a lower offset is ignored. */
    void advanceRecoveryPoint(long offset) {
        // The recovery point advances after a flush, once the producer snapshots and leader epochs are durable.
        Invariant.check(offset <= flushedEnd, "log-recovery-point", partition,
                "the recovery point moves to offset %d, but the log is flushed up to %d", offset, flushedEnd);
        recoveryPoint = Math.max(recoveryPoint, offset);
        onChanged.run();
    }

    /** Raises the end offset of the compacted range; a lower offset is ignored. */
    void advanceCompactedBelow(long offset) {
        Invariant.check(offset <= end, "log-compacted-end", partition,
                "compacted up to offset %d, but the log ends at %d", offset, end);
        compactedBelow = Math.max(compactedBelow, offset);
    }

    /** Raises {@link #gapsBelow}; a lower offset is ignored. */
    void allowGapsBelow(long offset) {
        gapsBelow = Math.max(gapsBelow, offset);
    }

    /**
     * Lowers {@link #gapsBelow} to the log end offset. The truncation must be durable, or a crash could restore later
     * gaps.
     */
    void forbidGapsAfterEnd() {
        assert !isFileTruncationPending : "the files may still have later gaps";
        gapsBelow = Math.min(gapsBelow, end);
    }

    /**
     * Sets the log start and end offsets, and clamps the other offsets to restore the invariants. A fully truncated log
     * may restart beyond its previous end offset.
     */
    void truncate(long newStart, long newEnd) {
        truncations++;
        isFileTruncationPending = true;
        end = newEnd;
        start = Math.min(newStart, end);
        setHighWatermark(highWatermark);
        flushedEnd = Math.min(flushedEnd, end);
        recoveryPoint = Math.min(recoveryPoint, end);
        compactedBelow = Math.min(compactedBelow, end);
    }

    /**
     * Takes over the offsets of the log that this future log replaces. Both logs have the same start and end offsets
     * (invariant {@code log-copy-complete}).
     */
    void continueFrom(OrderedOffsets original) {
        compactedBelow = original.compactedBelow;
        highWatermark = original.highWatermark;
        // The directory rename is not durable yet, so recovery could still use the original files after a power
        // failure.
        flushedEnd = Math.min(flushedEnd, original.flushedEnd);
        recoveryPoint = Math.min(recoveryPoint, original.recoveryPoint);
        onChanged.run();
    }
}
