package dev.seedlog.replica.fetch;

import static java.util.Objects.requireNonNull;

import dev.seedlog.replica.served.ServedPartition;
import dev.seedlog.replica.served.ShortageField;
import dev.seedlog.replica.served.Waiter;
import dev.seedlog.request.grant.Grant;
import dev.seedlog.wire.message.FetchRequest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A partition in a fetch session, with the client's position and the offsets that it has received. */
public final class SessionPartition {

    private static final long UNSENT = -1;

    private final FetchTarget target;
    private final @Nullable Consumer<SessionPartition> onMoved;
    private FetchRequest.FetchPartition wanted;
    private long sentHighWatermark = UNSENT;
    private long sentLogStartOffset = UNSENT;
    /** The position in the read order. */
    private long place;
    /** Whether another shard owns the partition. */
    private boolean elsewhere;
    /** The grant of the last read. */
    private @Nullable Grant grant;
    /** Null while the partition is not watched. */
    private @Nullable Watch watch;

    /**
     * @param onMoved called when the watched partition has changed; null if another shard's client reads it
     */
    SessionPartition(FetchTarget target, FetchRequest.FetchPartition wanted,
            @Nullable Consumer<SessionPartition> onMoved) {
        this.target = target;
        this.onMoved = onMoved;
        want(wanted);
    }

    /** A copy without the session, for another shard. */
    SessionPartition copy() {
        SessionPartition copy = new SessionPartition(target, wanted, null);
        copy.recordResponse(sentHighWatermark, sentLogStartOffset);
        copy.grant = grant;
        return copy;
    }

    /** The partition. */
    public FetchTarget target() {
        return target;
    }

    /** The client's position and limits. */
    FetchRequest.FetchPartition wanted() {
        return wanted;
    }

    /** Sets the client's position. A follower also sends its offsets, because it may have missed a response. */
    final void want(FetchRequest.FetchPartition newWanted) {
        // A session is charged a fixed size for each partition, and a client can make unknown fields large.
        wanted = newWanted.unknownTaggedFields().isEmpty() ? newWanted
                : newWanted.toBuilder().unknownTaggedFields(ShortageField.retain(newWanted.unknownTaggedFields()))
                        .build();
        if (sendsOffsets()) {
            recordResponse(newWanted.highWatermark(), newWanted.logStartOffset());
        }
    }

    private boolean sendsOffsets() {
        return wanted.highWatermark() != Long.MAX_VALUE;
    }

    @Nullable Grant grant() {
        return grant;
    }

    void keep(@Nullable Grant newGrant) {
        grant = newGrant;
    }

    boolean isElsewhere() {
        return elsewhere;
    }

    void elsewhere(boolean isElsewhere) {
        elsewhere = isElsewhere;
    }

    long place() {
        return place;
    }

    void place(long newPlace) {
        place = newPlace;
    }

    /**
     * Watches for the next change, or the end of the leader epoch: it marks the partition as active, then notifies
     * {@code waiter}.
     */
    void watch(@Nullable ServedPartition served, Waiter waiter) {
        if (watch == null) {
            watch = new Watch(this, waiter);
            requireNonNull(served).await(watch);
        }
    }

    /** Stops watching. */
    void unwatch() {
        if (watch != null) {
            watch.watched = null;
            watch.waiter = null;
            watch = null;
        }
    }

    boolean isWatched() {
        return watch != null;
    }

    /** Whether the client is a follower with an old high watermark or log start offset (KIP-1166). */
    boolean lacksOffsets(long highWatermark, long logStartOffset) {
        return sendsOffsets() && (highWatermark > sentHighWatermark || logStartOffset > sentLogStartOffset);
    }

    /** Whether the client has received these offsets. */
    boolean hasOffsets(long highWatermark, long logStartOffset) {
        return highWatermark == sentHighWatermark && logStartOffset == sentLogStartOffset;
    }

    /** Records the offsets in a response. An error response has none, so the next response contains them again. */
    void recordResponse(long highWatermark, long logStartOffset) {
        sentHighWatermark = highWatermark;
        sentLogStartOffset = logStartOffset;
    }

    private void wake() {
        unwatch();
        if (onMoved != null) {
            onMoved.accept(this);
        }
    }

    /** Watches for one change. A partition may keep a watch that has ended, so that has no reference to the fetch. */
    private static final class Watch implements Waiter {
        private @Nullable SessionPartition watched;
        private @Nullable Waiter waiter;

        private Watch(SessionPartition watched, Waiter waiter) {
            this.watched = watched;
            this.waiter = waiter;
        }

        @Override
        public void moved(ServedPartition partition) {
            Waiter notified = waiter;
            requireNonNull(watched).wake();
            requireNonNull(notified).moved(partition);
        }

        @Override
        public boolean done() {
            return watched == null || requireNonNull(waiter).done();
        }
    }
}
