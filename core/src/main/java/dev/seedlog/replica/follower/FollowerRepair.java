package dev.seedlog.replica.follower;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.repair.RangeRepair;
import org.jspecify.annotations.Nullable;

/**
 * Repairs a follower's corrupt log. Decides whether the next fetch re-reads the corrupt range, using
 * {@link RangeRefetch}, or continues from the log end offset. An instance lasts for one leader epoch.
 *
 * <p>A follower that is re-reading a corrupt range stays out of the ISR until its log is intact. However, the leader's
 * log may be corrupt too, with no ISR member known to have an intact copy. For a compacted log, the follower then
 * defers the repair and rejoins the ISR, so that the partition stays writable. An occasional fetch checks whether the
 * leader has been repaired.
 */
final class FollowerRepair {

    private enum State {
        /** The log has no range to repair. The follower fetches at the log end. */
        NONE,
        /** The follower fetches the corrupt range. Changes to DEFERRED if the leader cannot read the records. */
        ACTIVE,
        /** The follower fetches at the log end despite the corruption. Changes to RETRYING periodically. */
        DEFERRED,
        /** The follower repeats the failed fetch. Changes to ACTIVE on success, or back to DEFERRED. */
        RETRYING
    }

    private final PartitionLog log;
    private State state = State.NONE;
    /** The re-fetch of the corrupt range; null only in {@link State#NONE}. */
    private @Nullable RangeRefetch refetch;
    private long uploadedBelow = -1;

    FollowerRepair(PartitionLog log) {
        this.log = log;
    }

    /** Starts over at the first corrupt range, if the log has one. A deferred repair stays deferred. */
    void restart() {
        if (state != State.DEFERRED) {
            stop();
            RangeRepair first = RangeRepair.ofFirstRange(log);
            refetch = first == null ? null : new RangeRefetch(log, first);
            state = first == null ? State.NONE : State.ACTIVE;
        }
    }

    /** Releases the disk space of a partly fetched range. */
    void stop() {
        if (refetch != null) {
            refetch.stop();
        }
    }

    /**
     * Continues at the log end, because the leader cannot read what the repair needs.
     *
     * @return false if no repair is active, the log is not compacted, or the log has problems other than corrupt
     *     batches
     */
    boolean defer() {
        if (!isActive() || !log.config().compacts() || !log.corruption().hasOnlyCorruptBatches()) {
            return false;
        }
        state = State.DEFERRED;
        return true;
    }

    /**
     * Repeats the fetch at which a deferred repair has failed. The replica stays in the ISR if it fails again. A repair
     * that is waiting to truncate the log fetches once too, because the leader's log start offset may free disk space.
     */
    void retry() {
        if (state == State.DEFERRED) {
            state = State.RETRYING;
        } else if (state == State.ACTIVE && refetch().isRefetchable()) {
            refetch().pollLeader();
        }
    }

    /** Whether the follower is fetching for the repair instead of from the log end offset. */
    boolean isActive() {
        return state == State.ACTIVE || state == State.RETRYING;
    }

    /** Whether the repair was deferred, and no retry has succeeded since. */
    boolean isDeferred() {
        return state == State.DEFERRED || state == State.RETRYING;
    }

    /** Whether the repair has all its batches, and waits until the log is repaired or truncated. */
    boolean isWaitingForLog() {
        return isActive() && !refetch().isFetching();
    }

    /** See {@link RangeRefetch#isConfirmingFill}. Such a response needs no disk space. */
    boolean isConfirmingFill() {
        return isActive() && refetch().isConfirmingFill();
    }

    /** The offset of the next fetch of an active repair. */
    long fetchOffset() {
        return refetch().fetchOffset();
    }

    /**
     * The upper bound for the high watermark. Records beyond an active repair may still diverge from the leader's log.
     */
    long maxHighWatermark() {
        return isActive() ? refetch().agreedOffset() : Long.MAX_VALUE;
    }

    /** See {@link ReplicaFetcherManager#refetchOffset}. */
    long refetchOffset() {
        return isActive() && refetch().isRefetchable() ? refetch().refetchOffset() : ReplicaFetcherManager.NO_OFFSET;
    }

    /** Passes a response's valid batches, which may be empty, to the active repair. */
    void take(BufferSlice batches, long leaderHighWatermark, long leaderGapsBelow) {
        state = State.ACTIVE;
        refetch().take(batches, leaderHighWatermark, leaderGapsBelow);
    }

    /** Continues an active repair at the leader's log start, because the leader has deleted the corrupt records. */
    void skipDeleted(long leaderStartOffset) {
        refetch().probeFrom(leaderStartOffset);
    }

    /**
     * Continues an active repair at the leader's local log start offset, because the corrupt range is in the object
     * store.
     */
    void skipUploaded(long leaderLocalStartOffset) {
        uploadedBelow = leaderLocalStartOffset;
        refetch().probeFrom(leaderLocalStartOffset);
    }

    /** The offset of the last {@link #skipUploaded}, below which the log needs no local records; otherwise -1. */
    long uploadedBelow() {
        return uploadedBelow;
    }

    private RangeRefetch refetch() {
        return requireNonNull(refetch);
    }
}
