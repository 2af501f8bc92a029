package dev.seedlog.replica.fetch;

import dev.seedlog.base.Nanos;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@link SessionPart} of another shard, as the session's shard sees it.
 *
 * <p>A shard whose partitions are all idle has nothing to say until one changes. Its {@link ShardFetch} then stays open
 * after the response, and the next fetch of the session takes it over without a message. So a consumer of six shards
 * wakes only those with new records.
 */
final class RemotePart {

    /** A leader measures lag from the last fetch that its shard has seen. That is at most this part of a wait old. */
    private static final int FOLLOWER_SILENCE_PART = 4;

    private final FetchSession session;
    private final OtherShards shards;
    private final int shard;
    private List<SessionPartition.Position> changed = new ArrayList<>();
    private List<FetchTarget> forgotten = new ArrayList<>();
    /** The last fetch that was sent. Only its results reflect all changes. */
    private @Nullable RemoteFetch last;
    private long sentNanos;

    RemotePart(FetchSession session, OtherShards shards, int shard) {
        this.session = session;
        this.shards = shards;
        this.shard = shard;
    }

    void change(SessionPartition.Position position) {
        changed.add(position);
    }

    void forget(FetchTarget target) {
        forgotten.add(target);
    }

    /** Lets the shard read for a new fetch. {@code onResult} is called in a later turn, for each result. */
    RemoteFetch fetch(FetchReader reader, FetchLimits limits, Runnable onResult) {
        boolean isDue = reader.isFollower()
                && session.lastFetchNanos() - sentNanos >= Nanos.ofMillis(limits.maxWaitMs()) / FOLLOWER_SILENCE_PART;
        if (last != null && changed.isEmpty() && forgotten.isEmpty() && !isDue && last.tryResume(limits, onResult)) {
            return last;
        }

        retireLast();
        last = new RemoteFetch(shards, shard,
                new ShardFetchRequest(session.id(), session.isIncremental(), changed, forgotten, reader, limits,
                        session.order()),
                onResult);
        changed = new ArrayList<>();
        forgotten = new ArrayList<>();
        sentNanos = session.lastFetchNanos();
        return last;
    }

    void end() {
        retireLast();
        shards.endPart(shard, session.id());
    }

    private void retireLast() {
        if (last != null) {
            last.retire();
        }
    }
}
