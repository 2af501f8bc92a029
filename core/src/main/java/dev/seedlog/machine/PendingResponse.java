package dev.seedlog.machine;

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
    private final String user;
    private final long sizeBytes;
    private final @Nullable A response;
    private final Reply<A> reply;

    /** Contains either a response, or an error that was decided on uncommitted state. */
    PendingResponse(long commitOffset, long deadlineNanos, long sequence, @Nullable A response,
            @Nullable Rejection rejection,
            Reply<A> reply, String user, long sizeBytes) {
        this.commitOffset = commitOffset;
        this.deadlineNanos = deadlineNanos;
        this.sequence = sequence;
        this.response = response;
        this.rejection = rejection;
        this.reply = reply;
        this.user = user;
        this.sizeBytes = sizeBytes;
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

    String user() {
        return user;
    }

    /** The memory that counts towards the user's limit in the queue. */
    long sizeBytes() {
        return sizeBytes;
    }

    void complete() {
        complete(response, rejection, reply);
    }

    /** Sends the error, or the response if there is no error. */
    @SuppressWarnings("NullAway") // The response is null only where A allows it.
    static <A> void complete(@Nullable A response, @Nullable Rejection rejection, Reply<A> reply) {
        if (rejection == null) {
            reply.respond(response);
        } else {
            reply.reject(rejection);
        }
    }

    void reject(Rejection why) {
        reply.reject(why);
    }
}
