package dev.seedlog.replica.follower;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.repair.RangeRepair;
import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The state of one replica's repair: whether its fetcher refetches a corrupt range or has deferred that, and whether it
 * has asked the controller to leave the ISR. {@code ReplicaRepair} decides what happens next, and the fetcher asks this
 * object where to fetch. A replica gets a new instance after each repair.
 *
 * <p>A follower that refetches a corrupt range stays out of the ISR until its log is intact. However, the leader's log
 * may be corrupt too, with no ISR member known to have an intact copy. For a compacted log, the follower then defers
 * the repair and rejoins the ISR, so that the partition stays writable. An occasional fetch checks whether the leader
 * has been repaired.
 *
 * <p>These are all transitions:
 *
 * <pre>
 * Event                                   From                To
 * the fetcher finds a corrupt range       NONE                ACTIVE
 * the leader cannot read the records      ACTIVE, RETRYING    DEFERRED
 * the retry interval has passed           DEFERRED            RETRYING
 * the leader sends the records            ACTIVE, RETRYING    ACTIVE
 * a truncation is durable                 ACTIVE, RETRYING    NONE
 * the fetcher stops                       any                 NONE
 *
 * a resignation is sent                   IDLE                SENT
 *                                         UNSUPPORTED         RETRIED
 * the controller accepts it               SENT, RETRIED       IDLE
 * a Kafka controller rejects it           SENT, RETRIED       UNSUPPORTED
 * it fails for another reason             SENT                IDLE
 *                                         RETRIED             UNSUPPORTED
 * </pre>
 *
 * <p>The fetcher stops whenever the leader epoch or the corrupt ranges change, so also after a range was repaired.
 * After a truncation, it immediately looks for the next range.
 *
 * <p>Invariants: there is a {@link RangeRefetch} in every fetch state except NONE. At most one resignation is in
 * flight. No resignation is sent while the fetch is DEFERRED, because the purpose of that state is to rejoin the ISR.
 */
public final class RepairProgress {

    /** What the replica's fetcher does about the corrupt range, in the current leader epoch. */
    private enum Fetch {
        /** The replica does not follow a leader, or its log has no range to repair. */
        NONE,
        /** The follower fetches the corrupt range. */
        ACTIVE,
        /** The follower fetches at the log end despite the corruption. */
        DEFERRED,
        /** The follower repeats the fetch that failed. */
        RETRYING
    }

    /** The state of the request to leave the ISR. */
    private enum Resignation {
        /** No request is in flight. */
        IDLE,
        /** A request is in flight. */
        SENT,
        /** The controller runs Apache Kafka, which does not support the request. */
        UNSUPPORTED,
        /** Another request is in flight, in case the active controller has changed. */
        RETRIED
    }

    private Fetch fetch = Fetch.NONE;
    /** Null if and only if the fetch state is NONE. */
    private @Nullable RangeRefetch refetch;
    /** See {@link #uploadedBelow()}. Reset when the fetcher stops. */
    private long uploadedBelow = -1;
    private Resignation resignation = Resignation.IDLE;
    /** See {@link #hasBeenDeferred()}. Never cleared, also not by a leader change. */
    private boolean hasBeenDeferred;

    /** Starts over at the log's first corrupt range, if it has one. Has no effect in the state DEFERRED. */
    void restartFetch(PartitionLog log) {
        if (fetch == Fetch.DEFERRED) {
            return;
        }
        endRefetch();
        log.corruption().removeDeleted();
        RangeRepair first = RangeRepair.ofFirstRange(log);
        if (first != null) {
            refetch = new RangeRefetch(log, first);
            changeFetch(Fetch.ACTIVE);
        }
    }

    /** Called when the replica stops following a leader. Releases the disk space of a partly fetched range. */
    void stopFetch() {
        endRefetch();
        uploadedBelow = -1;
    }

    private void endRefetch() {
        RangeRefetch ended = refetch;
        refetch = null;
        changeFetch(Fetch.NONE);
        if (ended != null) {
            ended.stop();
        }
    }

    /**
     * Continues at the log end, because the leader cannot read what the repair needs.
     *
     * @return false if no repair is active, the log is not compacted, or the log has problems other than corrupt
     *     batches
     */
    boolean tryDefer(PartitionLog log) {
        if (!isActive() || !log.config().compacts() || !log.corruption().hasOnlyCorruptBatches()) {
            return false;
        }
        changeFetch(Fetch.DEFERRED);
        return true;
    }

    /**
     * Repeats the fetch at which a deferred repair has failed. The replica stays in the ISR if it fails again. A repair
     * that is waiting to truncate the log fetches once too, because the leader's log start offset may free disk space.
     */
    void retry() {
        if (fetch == Fetch.DEFERRED) {
            changeFetch(Fetch.RETRYING);
        } else if (fetch == Fetch.ACTIVE && refetch().isRefetchable()) {
            refetch().pollLeader();
        }
    }

    /** Passes a response's valid batches, which may be empty, to the active repair. */
    void take(BufferSlice batches, long leaderHighWatermark, long leaderGapsBelow) {
        changeFetch(Fetch.ACTIVE);
        refetch().take(batches, leaderHighWatermark, leaderGapsBelow);
    }

    private void changeFetch(Fetch next) {
        assert canChangeTo(next) : "a repair's fetch cannot change from " + fetch + " to " + next;
        assert (next == Fetch.NONE) == (refetch == null) : "only the fetch state NONE has no refetch";
        fetch = next;
    }

    private boolean canChangeTo(Fetch next) {
        return switch (next) {
            case NONE -> true;
            case ACTIVE -> fetch != Fetch.DEFERRED;
            case DEFERRED -> isActive();
            case RETRYING -> fetch == Fetch.DEFERRED;
        };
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

    /** Whether the follower is fetching for the repair instead of from the log end offset. */
    boolean isActive() {
        return fetch == Fetch.ACTIVE || fetch == Fetch.RETRYING;
    }

    /** Whether the current leader has failed to supply the range, and no retry has succeeded since. */
    public boolean isDeferred() {
        return fetch == Fetch.DEFERRED || fetch == Fetch.RETRYING;
    }

    /** Whether a periodic check has found this repair deferred, under the current leader or an earlier leader. */
    public boolean hasBeenDeferred() {
        return hasBeenDeferred;
    }

    /** Sets {@link #hasBeenDeferred()}. */
    public void onDeferralNoticed() {
        assert isDeferred() : "the repair is not deferred";
        hasBeenDeferred = true;
    }

    /** Whether the repair has all its batches, and waits until the log is repaired or truncated. */
    boolean isWaitingForLog() {
        return isActive() && !refetch().isFetching();
    }

    /** See {@link RangeRefetch#isConfirmingFill}. Such a response needs no disk space. */
    boolean isConfirmingFill() {
        return isActive() && refetch().isConfirmingFill();
    }

    /** See {@link RangeRefetch#isProbing}. */
    boolean isProbing() {
        return isActive() && refetch().isProbing();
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

    private RangeRefetch refetch() {
        return requireNonNull(refetch);
    }

    /** Whether a resignation is in flight. */
    public boolean isResigning() {
        return resignation == Resignation.SENT || resignation == Resignation.RETRIED;
    }

    /** Whether the active controller is known to run Apache Kafka, and so will never accept a resignation. */
    public boolean isResignationUnsupported() {
        return resignation == Resignation.UNSUPPORTED || resignation == Resignation.RETRIED;
    }

    public void onResignationSent() {
        assert !isResigning() : "only one resignation may be in flight";
        assert fetch != Fetch.DEFERRED : "a follower that has deferred its repair stays in the ISR";
        resignation = isResignationUnsupported() ? Resignation.RETRIED : Resignation.SENT;
    }

    /** A Kafka controller responds with INVALID_REQUEST. Other errors say nothing about the controller's software. */
    public void onResignationResponse(ErrorCode error) {
        assert isResigning() : "no resignation was sent";
        resignation = switch (error) {
            case NONE -> Resignation.IDLE;
            case INVALID_REQUEST -> Resignation.UNSUPPORTED;
            default -> isResignationUnsupported() ? Resignation.UNSUPPORTED : Resignation.IDLE;
        };
    }
}
