package dev.seedlog.machine;

/** A reply that records its result. */
public final class RecordingReply<A> implements Reply<A> {

    private A response;
    private Rejection rejection;
    private int times;

    @Override
    public void respond(A given) {
        response = given;
        times++;
    }

    @Override
    public void reject(Rejection why) {
        rejection = why;
        times++;
    }

    /** Whether the request got a response or was rejected. */
    public boolean isDone() {
        if (times > 1) {
            throw new AssertionError("replied " + times + " times");
        }
        return times == 1;
    }

    /** Whether the request was rejected. */
    public boolean isRejected() {
        return isDone() && rejection != null;
    }

    /** The response. */
    public A response() {
        if (!isDone() || rejection != null) {
            throw new AssertionError("no response, rejected: " + rejection);
        }
        return response;
    }

    /** The reason of the rejection. */
    public Rejection rejection() {
        if (!isDone() || rejection == null) {
            throw new AssertionError("not rejected, responded: " + response);
        }
        return rejection;
    }
}
