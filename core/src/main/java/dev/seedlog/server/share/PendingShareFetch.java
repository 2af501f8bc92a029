package dev.seedlog.server.share;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Timer;
import dev.seedlog.request.memory.LongPoll;
import dev.seedlog.server.service.BrokerShard;
import java.util.BitSet;
import java.util.stream.LongStream;

/**
 * Collects the records for one ShareFetch. A regular Fetch reads from all shards concurrently and discards whatever
 * exceeds the response limits. For a ShareFetch, that would lock records that the member never receives. This class
 * therefore queries one shard at a time, passing on the remaining response capacity. It queries only shards that may
 * have records. To prevent starvation, each fetch starts after the shard that supplied the first records of the
 * previous response. While a shard holds records back for min_bytes, later shards only count their bytes, so that they
 * cannot fill the response out of turn.
 *
 * <p>The fetch completes when it has records and no remaining shard has more records, when all partitions have an
 * error, or after max_wait_ms.
 */
final class PendingShareFetch {

    private final ShareSessions sessions;
    private final ShareSession session;
    private final ShareMember member;
    private final PendingShareResponse response;
    private final BitSet toAsk;
    private final BitSet asked = new BitSet();
    /** A response has a partition only once, so these shards are not asked again. */
    private final BitSet delivered = new BitSet();
    /** The bytes that each shard holds back for min_bytes. */
    private final long[] waitingBytes;
    private final Timer wait;
    private final LongPoll poll;
    private AcquireLimits limits;
    private int nextShard;
    private boolean isAsking;
    private WaitState patience = WaitState.WAITS;

    /** How much longer the fetch may take. */
    private enum WaitState {
        /** Until there are records. */
        WAITS,
        /** Until the shards were asked that have records now. */
        EXPIRED,
        /** Until the current shard has replied. */
        STOPPED
    }

    PendingShareFetch(ShareSessions sessions, ShareSession session, ShareRequest request, PendingShareResponse response,
            AcquireLimits limits, LongPoll poll, BrokerShard shard) {
        this.sessions = sessions;
        this.session = session;
        this.member = request.member();
        this.response = response;
        this.limits = limits;
        this.poll = poll;
        waitingBytes = new long[shard.owners().count()];
        nextShard = session.firstShard();
        wait = shard.env().timers().create("share fetch", this::expire);
        toAsk = session.begin(this);
    }

    void begin(int maxWaitMs) {
        if (maxWaitMs > 0) {
            wait.startIn(Nanos.ofMillis(maxWaitMs));
            advance();
        } else {
            expire();
        }
    }

    /** Acquires no more, because the session has ended, has a newer fetch, or has lost its client. */
    void stop() {
        if (patience != WaitState.STOPPED) {
            patience = WaitState.STOPPED;
            // An expiry before the current shard replies would ask more shards, which no longer have the session.
            wait.stop();
            advance();
        }
    }

    private void expireEarly() {
        if (patience == WaitState.WAITS) {
            wait.startIn(0);
        }
    }

    private void expire() {
        patience = WaitState.EXPIRED;
        dropMinBytes();
        advance();
    }

    private void dropMinBytes() {
        limits = limits.withMinBytes(0);
        for (int shard = 0; shard < waitingBytes.length; shard++) {
            if (waitingBytes[shard] > 0) {
                waitingBytes[shard] = 0;
                nextShard = session.firstShard();
                toAsk.set(shard);
            }
        }
    }

    void onReady(int shard) {
        if (patience == WaitState.WAITS && !delivered.get(shard)) {
            toAsk.set(shard);
            advance();
        }
    }

    void onAcquired(int shard, ShareMessage.Acquired result) {
        isAsking = false;
        response.add(result);
        if (limits.isEmpty() && !result.batches().isEmpty()) {
            session.rotatePast(shard);
        }
        for (AcquiredBatches batches : result.batches()) {
            limits = limits.minus(batches);
            delivered.set(shard);
        }
        // A shard that has only skipped markers and aborted records may have more.
        toAsk.set(shard, !delivered.get(shard) && result.hasMore() && patience == WaitState.WAITS);
        waitingBytes[shard] = result.waitingBytes();
        if (LongStream.of(waitingBytes).sum() >= limits.minBytes()) {
            dropMinBytes();
        }
        advance();
    }

    private void advance() {
        if (isAsking) {
            return;
        }
        if (patience != WaitState.STOPPED && limits.hasSpace() && !toAsk.isEmpty()) {
            ask(toAsk.nextSetBit(nextShard) >= 0 ? toAsk.nextSetBit(nextShard) : toAsk.nextSetBit(0));
        } else if (patience != WaitState.WAITS || !limits.isEmpty() || response.failedPartitions() >= session.size()) {
            patience = WaitState.STOPPED;
            wait.stop();
            poll.end();
            session.onComplete(this);
            response.onPartComplete();
        } else {
            poll.beginWait(this::expireEarly);
        }
    }

    private void ask(int shard) {
        boolean isFirst = !asked.get(shard);
        boolean onlyCounts = LongStream.of(waitingBytes).sum() > waitingBytes[shard];
        isAsking = true;
        asked.set(shard);
        toAsk.clear(shard);
        nextShard = shard + 1;
        sessions.acquire(shard, this,
                callId -> new ShareMessage.Acquire(callId, session.id(), member, limits, isFirst, onlyCounts));
    }
}
