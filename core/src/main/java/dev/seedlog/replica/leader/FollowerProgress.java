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

    private final int brokerId;
    private boolean hasFetched;
    private long brokerEpoch = UNKNOWN;
    private long endOffset = UNKNOWN;
    private long startOffset = UNKNOWN;
    private long leaderEndAtLastFetch = UNKNOWN;
    private int sentBytes;
    private long lastFetchNanos;
    private boolean everCaughtUp;
    private long caughtUpNanos;
    /** When the controller last rejected this follower as an ISR member; empty after the backoff. */
    private OptionalLong ineligibleNanos = OptionalLong.empty();
    /** Doubles with each rejection, because every rejection costs a metadata record. */
    private long backoffNanos;
    private int leftIsrInEpoch = -1;
    private boolean hasLeftIsrSinceLastFetch;
    private boolean hitCorruption;
    private long hitCorruptionNanos;
    private @Nullable String lowSpaceDirectory;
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
        return hasFetched;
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

    /**
     * Marks an ISR member as caught up at the start of the leader epoch, so that it has the full {@code
     * replica.lag.time.max.ms} to fetch.
     */
    void assumeCaughtUp(long nowNanos) {
        everCaughtUp = true;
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

    /** The partition epoch in which this follower last left the ISR, or -1. */
    int leftIsrInEpoch() {
        return leftIsrInEpoch;
    }

    /** Stops the high watermark from waiting for this follower until the follower has caught up again. */
    void onLeftIsr(int partitionEpoch) {
        leftIsrInEpoch = partitionEpoch;
        wake();
        everCaughtUp = false;
        hasLeftIsrSinceLastFetch = true;
        backoffNanos = 0;
    }

    /**
     * Records a valid fetch.
     *
     * @param leaderEndOffset the leader's log end offset when the fetch arrived
     */
    void fetched(long epoch, long offset, long logStartOffset, long leaderEndOffset, long nowNanos) {
        wake();
        if (offset >= leaderEndOffset) {
            everCaughtUp = true;
            caughtUpNanos = nowNanos;
        } else if (hasFetched && !hasLeftIsrSinceLastFetch && offset >= leaderEndAtLastFetch) {
            // The follower has everything that the leader had at the last fetch, so it was caught up at that time.
            caughtUpNanos = everCaughtUp ? Math.max(caughtUpNanos, lastFetchNanos) : lastFetchNanos;
            everCaughtUp = true;
        } else if (offset < endOffset) {
            // The follower repairs its log, or has lost records. The high watermark must not wait for it.
            everCaughtUp = false;
        }
        backoffNanos = epoch == brokerEpoch ? backoffNanos : 0;
        if (isBackingOff() && nowNanos - ineligibleNanos.getAsLong() >= backoffNanos) {
            ineligibleNanos = OptionalLong.empty();
        }
        hitCorruption &= epoch == brokerEpoch;
        sentBytes = 0;
        hasFetched = true;
        hasLeftIsrSinceLastFetch = false;
        brokerEpoch = epoch;
        endOffset = offset;
        startOffset = logStartOffset;
        leaderEndAtLastFetch = Math.max(leaderEndAtLastFetch, leaderEndOffset);
        lastFetchNanos = nowNanos;
    }

    /** Records that the follower's last fetch hit a corrupt range in the leader's log. */
    void onHitCorruption(long nowNanos) {
        hitCorruption = true;
        hitCorruptionNanos = nowNanos;
    }

    /** Whether the follower has hit a corrupt range in the leader's log within the given time and broker epoch. */
    boolean hasHitCorruption(long nowNanos, long withinNanos) {
        return hitCorruption && nowNanos - hitCorruptionNanos <= withinNanos;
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
        return everCaughtUp ? nowNanos - caughtUpNanos() : Long.MAX_VALUE;
    }

    /** Whether the follower is caught up, or was within the last {@code lagNanos}. */
    boolean isCaughtUp(long leaderEndOffset, long nowNanos, long lagNanos) {
        return endOffset == leaderEndOffset || everCaughtUp && nowNanos - caughtUpNanos() <= lagNanos;
    }

    /** The follower's log directory if it was low on disk space at the last fetch; otherwise null. */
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
