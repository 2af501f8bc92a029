package dev.seedlog.replica.leader;

import dev.seedlog.base.Nanos;
import dev.seedlog.log.integrity.CorruptRanges;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of one follower, based on the follower's fetches in the current leader epoch.
 *
 * <p>Invariant: the follower fetched from {@link #endOffset()}, and its records before that offset matched the leader's
 * records. A diverging or out-of-range fetch does not update the offsets.
 */
final class FollowerProgress {

    /** The follower has not fetched in this epoch. */
    static final long UNKNOWN = -1;
    private static final long MIN_BACKOFF_NANOS = Nanos.ofSeconds(1);
    private static final long MAX_BACKOFF_NANOS = Nanos.ofSeconds(8);

    /** What the last fetch says about the follower. Every fetch resets the state to CURRENT. */
    private enum LastFetch {
        /** The follower has not fetched in this leader epoch. */
        NONE,
        /** The next fetch may prove that the follower was caught up at the time of this fetch. */
        CURRENT,
        /** The follower has left the ISR or restarted since, so only later fetches can show that it has caught up. */
        OUTDATED
    }

    /** Whether the follower's lag has an upper bound. */
    private enum Lag {
        /** The follower has not caught up in this epoch, or since it left the ISR, restarted or lost records. */
        UNBOUNDED,
        /** The follower had all of the leader's records at {@code caughtUpNanos}. */
        BOUNDED
    }

    private final int brokerId;
    /** Whether the next six fields, which describe the last fetch, are set and up to date. */
    private LastFetch lastFetch = LastFetch.NONE;
    /** Identifies the follower's process (KIP-903). */
    private long brokerEpoch = UNKNOWN;
    /** The fetch offset. It decreases if the follower truncates or repairs its log. */
    private long endOffset = UNKNOWN;
    /** The follower's log start offset, which DeleteRecords waits for. */
    private long startOffset = UNKNOWN;
    /** The leader's log end offset when the fetch arrived. */
    private long leaderEndAtLastFetch = UNKNOWN;
    /** The size of the batches in the response; 0 until they are read. */
    private int sentBytes;
    /** When the fetch arrived. Not updated while {@link #idleSession} is set. */
    private long lastFetchNanos;

    /** Whether {@link #caughtUpNanos} is valid. */
    private Lag lag = Lag.UNBOUNDED;
    /** The latest time at which the follower was caught up. Not updated while {@link #idleSession} is set. */
    private long caughtUpNanos;
    /** When the controller last rejected this follower as an ISR member; empty after the backoff. */
    private OptionalLong ineligibleNanos = OptionalLong.empty();
    /**
     * The delay before this follower is proposed for the ISR again. Doubles with each rejection, because every
     * rejection costs a metadata record.
     */
    private long backoffNanos;
    /** The partition epoch in which the follower last left the ISR, or -1. */
    private int leftIsrInEpoch = -1;
    /** When the follower's current process last fetched from a corrupt range in the leader's log. */
    private OptionalLong hitCorruptionNanos = OptionalLong.empty();
    /** The follower's log directory if it was low on disk space at the last fetch; otherwise null. */
    private @Nullable String lowSpaceDirectory;
    /** The offset up to which the follower has compacted its log; 0 before its first fetch. */
    private long cleanOffset;
    /** The follower's session while the partition is idle in it; otherwise null. */
    private @Nullable FollowerLiveness idleSession;

    FollowerProgress(int brokerId) {
        this.brokerId = brokerId;
    }

    int brokerId() {
        return brokerId;
    }

    /** Whether the follower has fetched in this epoch. */
    boolean hasFetched() {
        return lastFetch != LastFetch.NONE;
    }

    /** The broker epoch in the last fetch, or {@link #UNKNOWN}. */
    long brokerEpoch() {
        return brokerEpoch;
    }

    /** The follower's log end offset; {@link #UNKNOWN} before its first fetch. */
    long endOffset() {
        return endOffset;
    }

    /** The follower's log start offset; {@link #UNKNOWN} before its first fetch. */
    long startOffset() {
        return startOffset;
    }

    long cleanOffset() {
        return cleanOffset;
    }

    void setCleanOffset(long offset) {
        cleanOffset = offset;
    }

    /**
     * Marks an ISR member as caught up at the start of the leader epoch, so that it has the full {@code
     * replica.lag.time.max.ms} to fetch.
     */
    void assumeCaughtUp(long nowNanos) {
        lag = Lag.BOUNDED;
        caughtUpNanos = nowNanos;
    }

    void onIneligible(long nowNanos) {
        ineligibleNanos = OptionalLong.of(nowNanos);
        backoffNanos = Math.max(MIN_BACKOFF_NANOS, Math.min(2 * backoffNanos, MAX_BACKOFF_NANOS));
    }

    /**
     * Whether it is too early to propose this follower again, or to hold the high watermark back for it. Only a fetch
     * ends the backoff: if one shard of the follower's broker has stalled, this partition's shard may be next.
     */
    boolean isBackingOff() {
        return ineligibleNanos.isPresent();
    }

    int leftIsrInEpoch() {
        return leftIsrInEpoch;
    }

    void onLeftIsr(int partitionEpoch) {
        leftIsrInEpoch = partitionEpoch;
        backoffNanos = 0;
        forgetCatchUp();
    }

    /** Stops the high watermark from waiting for this follower until the follower has caught up again. */
    void forgetCatchUp() {
        wake();
        lag = Lag.UNBOUNDED;
        lastFetch = hasFetched() ? LastFetch.OUTDATED : LastFetch.NONE;
    }

    /**
     * Records a valid fetch.
     *
     * @param leaderEndOffset the leader's log end offset when the fetch arrived
     */
    void fetched(long epoch, long offset, long logStartOffset, long leaderEndOffset, long nowNanos) {
        assert offset <= leaderEndOffset : "the leader must reject a fetch beyond its log end";
        wake();
        if (offset >= leaderEndOffset) {
            lag = Lag.BOUNDED;
            caughtUpNanos = nowNanos;
        } else if (lastFetch == LastFetch.CURRENT && offset >= leaderEndAtLastFetch) {
            // The follower has everything that the leader had at the last fetch, so it was caught up at that time.
            caughtUpNanos = lag == Lag.BOUNDED ? Math.max(caughtUpNanos, lastFetchNanos) : lastFetchNanos;
            lag = Lag.BOUNDED;
        } else if (offset < endOffset) {
            // The follower repairs its log, or has lost records. The high watermark must not wait for it.
            lag = Lag.UNBOUNDED;
        }
        if (epoch != brokerEpoch) {
            backoffNanos = 0;
            hitCorruptionNanos = OptionalLong.empty();
        }
        if (isBackingOff() && nowNanos - ineligibleNanos.getAsLong() >= backoffNanos) {
            ineligibleNanos = OptionalLong.empty();
        }
        sentBytes = 0;
        lastFetch = LastFetch.CURRENT;
        brokerEpoch = epoch;
        endOffset = offset;
        startOffset = logStartOffset;
        leaderEndAtLastFetch = Math.max(leaderEndAtLastFetch, leaderEndOffset);
        lastFetchNanos = nowNanos;
    }

    /** Records that the follower's last fetch hit a corrupt range in the leader's log. */
    void onHitCorruption(long nowNanos) {
        hitCorruptionNanos = OptionalLong.of(nowNanos);
    }

    /** Whether the follower has hit a corrupt range in the leader's log within the given time and broker epoch. */
    boolean hasHitCorruption(long nowNanos, long withinNanos) {
        return hitCorruptionNanos.isPresent() && nowNanos - hitCorruptionNanos.getAsLong() <= withinNanos;
    }

    /** Records the size of the batches that were read for the last fetch. */
    void sent(int sizeBytes) {
        sentBytes = sizeBytes;
    }

    /**
     * Flags the last response's batches as possibly corrupt if the follower fetches them again, because it may have
     * rejected them.
     */
    void checkProgress(long fetchOffset, CorruptRanges corruption) {
        if (fetchOffset == endOffset && sentBytes > 0) {
            corruption.suspect(fetchOffset, sentBytes);
        }
    }

    /**
     * Marks the partition as idle. Until the log changes, all fetches of the session count as fetches of this
     * partition.
     */
    void setIdle(FollowerLiveness session) {
        idleSession = session;
    }

    /** Ends the idle state, because the log has changed. The follower was caught up at the session's last fetch. */
    void wake() {
        if (idleSession != null) {
            lastFetchNanos = idleSession.lastFetchNanos();
            caughtUpNanos = lastFetchNanos;
            idleSession = null;
        }
    }

    private long caughtUpNanos() {
        return idleSession == null ? caughtUpNanos : idleSession.lastFetchNanos();
    }

    /** The time since the follower was last caught up; {@link Long#MAX_VALUE} if it never was. */
    long lagNanos(long nowNanos) {
        return lag == Lag.BOUNDED ? nowNanos - caughtUpNanos() : Long.MAX_VALUE;
    }

    /** Whether the follower is caught up, or was within the last {@code lagNanos}. */
    boolean isCaughtUp(long leaderEndOffset, long nowNanos, long lagNanos) {
        if (endOffset == leaderEndOffset) {
            return true;
        }
        return lag == Lag.BOUNDED && nowNanos - caughtUpNanos() <= lagNanos;
    }

    @Nullable String lowSpaceDirectory() {
        return lowSpaceDirectory;
    }

    void setLowSpaceDirectory(@Nullable String directory) {
        lowSpaceDirectory = directory;
    }

    boolean isLowOnSpace() {
        return lowSpaceDirectory != null;
    }
}
