package dev.seedlog.replica.follower;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.RangeRepair;
import org.jspecify.annotations.Nullable;

/**
 * Owns the repair of a followed log in one leader epoch: it decides whether the follower fetches at its damage or at
 * its log end. A {@link RangeRefetch} does the work on the damaged range.
 *
 * <p>A follower that fetches at its damage stays out of the ISR until it is whole. But the leader may be damaged too,
 * and know no whole ISR member. The follower of a compacted log then defers the repair and rejoins the ISR, so that the
 * partition stays writable. Single fetches test later whether the leader has healed.
 */
final class FollowerRepair {

    private enum State {
        /** The log has no range to repair. The follower fetches at the log end. */
        NONE,
        /** The follower fetches at the damage. Then DEFERRED, if the leader cannot read the records. */
        ACTIVE,
        /** The follower fetches at the log end in spite of the damage. Then RETRYING. */
        DEFERRED,
        /** The follower repeats the fetch that has failed. Then ACTIVE, or DEFERRED again. */
        RETRYING
    }

    private final PartitionLog log;
    private State state = State.NONE;
    /** Null in {@link State#NONE} only. */
    private @Nullable RangeRefetch refetch;
    private long uploadedBelow = -1;

    FollowerRepair(PartitionLog log) {
        this.log = log;
    }

    /** Starts over at the first damaged range, if the log has one. A deferred repair stays deferred. */
    void restart() {
        if (state != State.DEFERRED) {
            RangeRepair first = RangeRepair.ofFirstRange(log);
            refetch = first == null ? null : new RangeRefetch(log, first);
            state = first == null ? State.NONE : State.ACTIVE;
        }
    }

    /**
     * Continues at the log end, because the leader cannot read what the repair needs.
     *
     * @return false if no repair is active, the log is not compacted, or it lacks more than damaged batches
     */
    boolean defer() {
        if (!isActive() || !log.config().compacts() || !log.damage().hasOnlyDamagedBatches()) {
            return false;
        }
        state = State.DEFERRED;
        return true;
    }

    /** Repeats the fetch at which a deferred repair has failed. The replica stays in the ISR if it fails again. */
    void retry() {
        if (state == State.DEFERRED) {
            state = State.RETRYING;
        }
    }

    /** Whether fetches and their responses belong to the repair, and not to the log end. */
    boolean isActive() {
        return state == State.ACTIVE || state == State.RETRYING;
    }

    /** Whether the repair was deferred, and no retry has succeeded since. */
    boolean isDeferred() {
        return state == State.DEFERRED || state == State.RETRYING;
    }

    /** Whether the repair has all its batches, and waits until the log is overwritten or truncated. */
    boolean isWaitingForLog() {
        return isActive() && !refetch().isFetching();
    }

    /** The offset of the next fetch of an active repair. */
    long fetchOffset() {
        return refetch().fetchOffset();
    }

    /** The limit of the high watermark. The records after an active repair may still diverge from the leader's. */
    long maxHighWatermark() {
        return isActive() ? refetch().agreedOffset() : Long.MAX_VALUE;
    }

    /** See {@link ReplicaFetcherManager#refetchOffset}. */
    long refetchOffset() {
        return isActive() && refetch().isRefetchable() ? refetch().refetchOffset() : ReplicaFetcherManager.NO_OFFSET;
    }

    /** Takes the valid batches of a response to an active repair, which may have none. */
    void take(BufferSlice batches, long leaderHighWatermark, long leaderGapsBelow) {
        state = State.ACTIVE;
        refetch().take(batches, leaderHighWatermark, leaderGapsBelow);
    }

    /** Continues an active repair at the leader's log start, because the leader has deleted the damaged records. */
    void skipDeleted(long leaderStartOffset) {
        refetch().probeFrom(leaderStartOffset);
    }

    /** Continues an active repair at the leader's local start, because the object store has the damaged records. */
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
