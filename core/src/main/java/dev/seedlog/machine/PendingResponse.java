package dev.seedlog.machine;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/**
 * A response that is waiting for an offset to be committed. It completes only once: normally when the offset is
 * committed, or with an error if the deadline passes or the leader epoch ends first.
 */
final class PendingResponse<A> {

    private final long commitOffset;
    private final long deadlineNanos;
    private final long sequence;
    private final @Nullable Rejection rejection;
    /** Both are null after a timeout or a disconnection, because the queue keeps this object until the commit. */
    private @Nullable A response;
    private @Nullable Reply<A> reply;
    private boolean done;

    /** Contains either a response, or an error that was decided on uncommitted state. */
    PendingResponse(long commitOffset, long deadlineNanos, long sequence, @Nullable A response,
            @Nullable Rejection rejection,
            Reply<A> reply) {
        this.commitOffset = commitOffset;
        this.deadlineNanos = deadlineNanos;
        this.sequence = sequence;
        this.response = response;
        this.rejection = rejection;
        this.reply = reply;
    }

    /** The high watermark that the response waits for. */
    long commitOffset() {
        return commitOffset;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    long sequence() {
        return sequence;
    }

    boolean isDone() {
        return done;
    }

    @SuppressWarnings("NullAway") // The response is null only where A allows it.
    void complete() {
        done = true;
        if (rejection == null) {
            requireReply().respond(response);
        } else {
            requireReply().reject(rejection);
        }
    }

    void reject(Rejection why) {
        Reply<A> rejected = reply;
        drop();
        requireNonNull(rejected).reject(why);
    }

    /** Adds an action to run if the client disconnects. */
    void whenAbandoned(Runnable action) {
        requireReply().whenAbandoned(action);
    }

    /** Ends the wait without a response. */
    void drop() {
        done = true;
        response = null;
        reply = null;
    }

    /** The reply, until this response is dropped. */
    private Reply<A> requireReply() {
        return requireNonNull(reply);
    }
}
