package dev.seedlog.replica;

import dev.seedlog.wire.ErrorCode;

/**
 * The progress of one replica's repair, from the detection of corruption until the log is intact. The {@link Replica}
 * holds this object, and {@code ReplicaRepairs} advances it in periodic checks.
 *
 * <p>Two things progress independently: the request to leave the ISR, and the fetch of the corrupt range.
 */
public final class RepairProgress {

    /** A corrupt range is re-read at every 25th check, in case an operator has restored the file. */
    private static final int CHECKS_PER_READ = 25;
    /** A rejected resignation and a deferred fetch are retried after this many checks, which is ten seconds. */
    private static final int CHECKS_PER_RETRY = 50;
    /** The number of checks (one second) that a new leader waits for its followers to fetch before it resigns. */
    private static final int CHECKS_UNTIL_FETCHED = 5;

    /** The state of the request to leave the ISR. */
    private enum Resignation {
        /** No request is in flight. Sending a request leads to SENT. */
        IDLE,
        /** A request is in flight. The response leads to IDLE or UNSUPPORTED. */
        SENT,
        /** The controller runs Apache Kafka, which does not support the request. A retry leads to RETRIED. */
        UNSUPPORTED,
        /** A retry is in flight. Only success leads to IDLE; any error leads to UNSUPPORTED. */
        RETRIED
    }

    /** The state of the fetch of the corrupt range. */
    public enum Refetch {
        /** No leader has failed to supply the range. */
        FIRST_ATTEMPT,
        /** The current leader cannot supply the range, so the fetcher has deferred the repair. */
        DEFERRED,
        /** The repair was deferred earlier, and is being tried again, perhaps with another leader. */
        LATER_ATTEMPT
    }

    private Resignation resignation = Resignation.IDLE;
    private Refetch refetch = Refetch.FIRST_ATTEMPT;
    /** Counts changes of the corrupt ranges. A resignation sent before a change does not permit a truncation. */
    private int rangesVersion;
    /** The value of {@link #rangesVersion} when the fetcher last started. */
    private int fetcherVersion;
    /** The number of checks that found a corrupt range. */
    private int rangeChecks;
    /** The number of checks since the state became DEFERRED. */
    private int deferredChecks;
    /** The number of checks to wait before resigning again. */
    private int backoffChecks;
    /** The last leader epoch in which the operator was warned that this leader cannot resign. */
    private int warnedLeaderEpoch = -1;
    /** The leader epoch of the last {@link #awaitFollowers} call. */
    private int awaitedLeaderEpoch = -1;

    public void onRangesChanged() {
        rangesVersion++;
    }

    public int rangesVersion() {
        return rangesVersion;
    }

    /** Returns true once after each change of the corrupt ranges, because the fetcher must then restart. */
    public boolean pollRangesChanged() {
        boolean hasChanged = fetcherVersion != rangesVersion;
        fetcherVersion = rangesVersion;
        return hasChanged;
    }

    /** Called on each periodic check. Returns whether to re-read the corrupt range. */
    public boolean pollReread() {
        return ++rangeChecks % CHECKS_PER_READ == 0;
    }

    public Refetch refetch() {
        return refetch;
    }

    /** Called on each periodic check with the fetcher's state. Returns whether to retry a deferred fetch. */
    public boolean pollRetry(boolean isDeferred) {
        if (isDeferred) {
            refetch = Refetch.DEFERRED;
            return ++deferredChecks % CHECKS_PER_RETRY == 0;
        }
        refetch = refetch == Refetch.DEFERRED ? Refetch.LATER_ATTEMPT : refetch;
        deferredChecks = 0;
        return false;
    }

    /** Delays the resignation at the start of a leader epoch. */
    public void awaitFollowers(int leaderEpoch) {
        if (awaitedLeaderEpoch != leaderEpoch) {
            awaitedLeaderEpoch = leaderEpoch;
            backoffChecks = Math.max(backoffChecks, CHECKS_UNTIL_FETCHED);
        }
    }

    /** Called on each periodic check. Returns whether the resignation backoff has ended. */
    public boolean pollBackoffEnded() {
        backoffChecks = Math.max(0, backoffChecks - 1);
        return backoffChecks == 0;
    }

    public boolean isResigning() {
        return resignation == Resignation.SENT || resignation == Resignation.RETRIED;
    }

    boolean isResignationUnsupported() {
        return resignation == Resignation.UNSUPPORTED || resignation == Resignation.RETRIED;
    }

    public void onResignationSent() {
        assert !isResigning() : "only one resignation may be in flight";
        resignation = isResignationUnsupported() ? Resignation.RETRIED : Resignation.SENT;
    }

    /** A Kafka controller responds with INVALID_REQUEST. Other errors say nothing about the controller's software. */
    public void onResignationResponse(ErrorCode error) {
        assert isResigning() : "no resignation was sent";
        if (error == ErrorCode.INVALID_REQUEST) {
            resignation = Resignation.UNSUPPORTED;
            backoffChecks = CHECKS_PER_RETRY;
        } else {
            resignation = error != ErrorCode.NONE && isResignationUnsupported() ? Resignation.UNSUPPORTED
                    : Resignation.IDLE;
        }
    }

    /** Returns true once per leader epoch. */
    public boolean pollWarning(int leaderEpoch) {
        boolean isFirst = warnedLeaderEpoch != leaderEpoch;
        warnedLeaderEpoch = leaderEpoch;
        return isFirst;
    }
}
