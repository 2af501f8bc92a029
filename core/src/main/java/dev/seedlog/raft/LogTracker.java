package dev.seedlog.raft;

import dev.seedlog.base.Invariant;

/**
 * Tracks the state that the metadata log will have once all I/O requested so far by the Raft state machine has been
 * executed: the end offset, the flushed end offset, and the pending operations.
 *
 * <p>Each truncation and each snapshot installation starts a new generation. A flush result from an earlier generation
 * is ignored, because the flushed bytes may since have been removed. Only one flush is in flight at a time; the next
 * flush covers everything appended in the meantime.
 */
final class LogTracker {

    private final EffectQueue out;
    private long endOffset;
    private int lastEpoch;
    private long flushedEndOffset;
    private long generation;
    private boolean flushing;
    private boolean rewriting;

    LogTracker(RaftLogView view, EffectQueue out) {
        this.out = out;
        this.endOffset = view.end().offset();
        this.lastEpoch = view.end().epoch();
        this.flushedEndOffset = Math.min(view.flushedEndOffset(), endOffset);
    }

    OffsetAndEpoch end() {
        return new OffsetAndEpoch(endOffset, lastEpoch);
    }

    long endOffset() {
        return endOffset;
    }

    int lastEpoch() {
        return lastEpoch;
    }

    long flushedEndOffset() {
        return flushedEndOffset;
    }

    boolean isFlushed() {
        assert flushedEndOffset <= endOffset : "the flushed end offset is beyond the log end";
        return flushedEndOffset == endOffset;
    }

    /** Whether a truncation or snapshot installation is not durable yet. Appends are not allowed until then. */
    boolean isRewriting() {
        return rewriting;
    }

    void appended(long newEndOffset, int epoch) {
        // Otherwise a power failure could bring back old records in front of the new records.
        Invariant.check(!rewriting, "raft-truncate-first", "append before a truncation is durable");
        // A leader's epoch is higher than all earlier epochs in its log (Raft 5.3, Log Matching).
        Invariant.check(epoch >= lastEpoch, "raft-epoch-order", "append in epoch %d after epoch %d", epoch,
                lastEpoch);
        Invariant.check(newEndOffset > endOffset, "raft-append",
                "an append moves the log end offset from %d to %d", endOffset, newEndOffset);
        endOffset = newEndOffset;
        lastEpoch = epoch;
        flushIfNeeded();
    }

    void flushIfNeeded() {
        if (!flushing && !rewriting && flushedEndOffset < endOffset) {
            flushing = true;
            out.add(new RaftEffect.FlushLog(generation, endOffset));
        }
    }

    /**
     * Applies the result of a flush.
     *
     * @return false if it belongs to an earlier generation
     */
    boolean flushed(long flushGeneration, long flushedTo) {
        if (flushGeneration != generation) {
            return false;
        }
        Invariant.check(flushedTo <= endOffset, "raft-flush",
                "flushed up to offset %d, but the log ends at %d", flushedTo, endOffset);
        flushing = false;
        flushedEndOffset = Math.max(flushedEndOffset, flushedTo);
        flushIfNeeded();
        return true;
    }

    void truncateTo(long offset, int epoch) {
        Invariant.check(!rewriting && offset < endOffset, "raft-truncate",
                "truncation to offset %d, but the log ends at %d", offset, endOffset);
        beginRewriting();
        endOffset = offset;
        lastEpoch = epoch;
        flushedEndOffset = Math.min(flushedEndOffset, offset);
        out.add(new RaftEffect.TruncateLog(generation, offset));
    }

    void install(SnapshotId id) {
        // A follower does not fetch while a truncation or an installation is pending (KIP-630).
        Invariant.check(!rewriting, "raft-install",
                "snapshot installation before a truncation is durable");
        beginRewriting();
        out.add(new RaftEffect.InstallSnapshot(generation, id));
    }

    boolean truncated(long truncateGeneration) {
        if (!rewriting || truncateGeneration != generation) {
            return false;
        }
        rewriting = false;
        return true;
    }

    boolean installed(long installGeneration, SnapshotId id) {
        if (!truncated(installGeneration)) {
            return false;
        }
        endOffset = id.endOffset();
        lastEpoch = id.epoch();
        flushedEndOffset = endOffset;
        return true;
    }

    private void beginRewriting() {
        generation++;
        rewriting = true;
        flushing = false;
    }
}
