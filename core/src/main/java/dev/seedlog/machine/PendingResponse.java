package dev.seedlog.machine;

/**
 * A response that waits for a commit. It is sent once: when its offset is committed, or as an error at its deadline or
 * at the end of the leader epoch.
 */
final class PendingResponse<A> {

    private final long commitOffset;
    private final long deadlineNanos;
    private final long sequence;
    private final Rejection rejection;
    /** Both are null after a timeout or a disconnection, because the queue keeps this object until the commit. */
    private A response;
    private Reply<A> reply;
    private boolean done;

    /** Contains either a response, or an error that was decided on uncommitted state. */
    PendingResponse(long commitOffset, long deadlineNanos, long sequence, A response, Rejection rejection,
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

    void complete() {
        done = true;
        if (rejection == null) {
            reply.respond(response);
        } else {
            reply.reject(rejection);
        }
    }

    void reject(Rejection why) {
        Reply<A> rejected = reply;
        drop();
        rejected.reject(why);
    }

    /** Adds an action to run if the client disconnects. */
    void whenAbandoned(Runnable action) {
        reply.whenAbandoned(action);
    }

    /** Ends the wait without a response. */
    void drop() {
        done = true;
        response = null;
        reply = null;
    }
}
