package dev.seedlog.machine;

/**
 * A response that waits for a commit. It is sent once: when its offset is committed, or as an error at its deadline or
 * at the end of the leader epoch.
 */
final class PendingAnswer<A> {

    private final long commitOffset;
    private final long deadlineNanos;
    private final long sequence;
    private final Refusal refusal;
    /** Both are null after a timeout or a disconnection, because the queue keeps this object until the commit. */
    private A answer;
    private Reply<A> reply;
    private boolean done;

    /** Contains either a response, or an error that was decided on uncommitted state. */
    PendingAnswer(long commitOffset, long deadlineNanos, long sequence, A answer, Refusal refusal, Reply<A> reply) {
        this.commitOffset = commitOffset;
        this.deadlineNanos = deadlineNanos;
        this.sequence = sequence;
        this.answer = answer;
        this.refusal = refusal;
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
        if (refusal == null) {
            reply.answer(answer);
        } else {
            reply.refuse(refusal);
        }
    }

    void refuse(Refusal why) {
        Reply<A> refused = reply;
        drop();
        refused.refuse(why);
    }

    /** Adds an action to run if the client disconnects. */
    void whenAbandoned(Runnable action) {
        reply.whenAbandoned(action);
    }

    /** Ends the wait without a response. */
    void drop() {
        done = true;
        answer = null;
        reply = null;
    }
}
