package dev.seedlog.replica.fetch;

import static java.util.Objects.requireNonNull;

import dev.seedlog.replica.fetch.ShardFetchRequest.Kind;
import dev.seedlog.replica.fetch.ShardFetchResult.Outlook;
import org.jspecify.annotations.Nullable;

/**
 * A local proxy for the part of a Fetch request that runs on another shard ({@link ShardFetch}). It holds the latest
 * result, and releases the records of superseded results.
 */
final class CrossShardFetch {

    private enum State {
        /** A fetch is waiting for results. The session's next fetch may reuse this object. */
        OPEN,
        /** A fetch waits for results, but the session has changed or ended since. */
        RETIRED,
        /** No fetch waits. All partitions were idle, and no result has arrived since. */
        PARKED,
        CLOSED
    }

    private final OtherShards shards;
    private final int shard;
    private final long id;
    private final FetchLimits limits;
    private State state = State.OPEN;
    private @Nullable Runnable listener;
    /** Null until the first result. */
    private @Nullable ShardFetchResult newest;
    private long workNanos;

    /** Sends the request. */
    CrossShardFetch(OtherShards shards, int shard, ShardFetchRequest request, Runnable listener) {
        this.shards = shards;
        this.shard = shard;
        this.limits = request.limits();
        this.listener = listener;
        this.newest = request.kind() == Kind.ASSUMED_IDLE ? ShardFetchResult.IDLE : null;
        this.id = shards.fetch(shard, request, this::onResult);
    }

    private void onResult(ShardFetchResult result) {
        if (newest != null) {
            shards.onConsumed(newest);
            newest.release();
        }
        newest = result;
        workNanos += result.workNanos();
        if (state == State.PARKED) {
            finish().release();
        } else {
            requireNonNull(listener).run();
        }
    }

    boolean hasResult() {
        return newest != null;
    }

    ShardFetchResult newest() {
        return requireNonNull(newest);
    }

    /** The time that the other shard has spent reading for the current fetch. */
    long workNanos() {
        return workNanos;
    }

    /** Ends the current fetch's wait. Ownership of the result's records passes to the caller. */
    ShardFetchResult finish() {
        ShardFetchResult result = newest == null ? ShardFetchResult.IDLE : newest;
        if (state != State.RETIRED && newest != null && result.outlook() == Outlook.IDLE) {
            state = State.PARKED;
        } else {
            state = State.CLOSED;
            if (result.hasMore()) {
                shards.cancel(shard, id);
            }
        }
        shards.onConsumed(result);
        newest = ShardFetchResult.IDLE;
        listener = null;
        return result;
    }

    /** Whether the session's next fetch can reuse this object. */
    boolean canResume(FetchLimits nextLimits) {
        return state == State.PARKED && nextLimits.equals(limits);
    }

    void resume(Runnable nextListener) {
        state = State.OPEN;
        listener = nextListener;
        workNanos = 0;
    }

    /** Prevents reuse by later fetches. */
    void retire() {
        if (state == State.PARKED) {
            state = State.CLOSED;
            shards.cancel(shard, id);
        } else if (state == State.OPEN) {
            state = State.RETIRED;
        }
    }
}
