package dev.seedlog.histories;

/** An operation that has been invoked but not yet completed. It must be completed exactly once. */
public final class Invocation {

    private final Completion completion;
    private final Op invoked;

    /** Records the completion of an operation. */
    @FunctionalInterface
    interface Completion {
        Op record(Invocation completed, OpType type, OpValue value, Extras extras);
    }

    Invocation(Completion completion, Op invoked) {
        this.completion = completion;
        this.invoked = invoked;
    }

    /** The entry of its invocation. */
    public Op invoked() {
        return invoked;
    }

    /** The operation succeeded, with this result. */
    public Op ok(OpValue value) {
        return ok(value, Extras.NONE);
    }

    /** The operation succeeded, with this result and these attributes. */
    public Op ok(OpValue value, Extras extras) {
        return completion.record(this, OpType.OK, value, extras);
    }

    /** The operation certainly had no effect. The value is that of the invocation. */
    public Op fail(Extras extras) {
        return completion.record(this, OpType.FAIL, invoked.value(), extras);
    }

    /** The outcome is unknown. The value is that of the invocation. */
    public Op info(Extras extras) {
        return info(invoked.value(), extras);
    }

    /** The outcome is unknown in part. The value has the known results. */
    public Op info(OpValue value, Extras extras) {
        return completion.record(this, OpType.INFO, value, extras);
    }
}
