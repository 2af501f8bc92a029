package dev.seedlog.machine;

import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/** Thrown to reject a controller or coordinator command, or part of a command, before any state has changed. */
public final class RejectedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Rejection rejection;

    /** An exception with an error code and a message for the user. */
    public RejectedException(ErrorCode error, @Nullable String message) {
        this(new Rejection(error, message));
    }

    /** An exception with an error. */
    public RejectedException(Rejection rejection) {
        // This is an expected result, so it has no stack trace.
        super(rejection.error() + ": " + rejection.message(), null, false, false);
        this.rejection = rejection;
    }

    /** The error. */
    public Rejection rejection() {
        return rejection;
    }
}
