package dev.seedlog.replica.fetch;

import static java.util.Objects.requireNonNull;

import dev.seedlog.replica.fetch.ShardFetchResult.Outlook;
import org.jspecify.annotations.Nullable;

/** A {@link ShardFetch} of another shard, as the session's shard sees it. It owns the newest result. */
final class RemoteFetch {

    private enum State {
        /** A fetch waits for results, and a later one may take over. */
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
    RemoteFetch(OtherShards shards, int shard, ShardFetchRequest request, Runnable listener) {
        this.shards = shards;
        this.shard = shard;
        this.limits = request.limits();
        this.listener = listener;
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

    /** The time that the other shard has read for the present fetch. */
    long workNanos() {
        return workNanos;
    }

    /** Ends the wait of the present fetch. The caller takes over the records of the result. */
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

    /** Serves the next fetch of the session, if this one is parked and has the same limits. */
    boolean tryResume(FetchLimits nextLimits, Runnable nextListener) {
        if (state != State.PARKED || !nextLimits.equals(limits)) {
            return false;
        }
        state = State.OPEN;
        listener = nextListener;
        workNanos = 0;
        return true;
    }

    /** Serves no further fetch. */
    void retire() {
        if (state == State.PARKED) {
            state = State.CLOSED;
            shards.cancel(shard, id);
        } else if (state == State.OPEN) {
            state = State.RETIRED;
        }
    }
}
