package dev.seedlog.machine;

import static java.util.Objects.requireNonNullElse;

import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The error returned for a rejected controller or coordinator command.
 *
 * @param error the error code
 * @param message the error message, or null to use the error code's default message
 */
public record Rejection(ErrorCode error, @Nullable String message) {

    /** An error without its own message. */
    public static Rejection of(ErrorCode error) {
        return new Rejection(error, null);
    }

    /** The error code for a response; null stands for a success. */
    public static short codeOf(@Nullable Rejection rejection) {
        return (rejection == null ? ErrorCode.NONE : rejection.error).code();
    }

    /** The message for a response, which is that of the code if it has no own; null for a success. */
    public static @Nullable String textOf(@Nullable Rejection rejection) {
        return rejection == null ? null : requireNonNullElse(rejection.message, rejection.error.message());
    }
}
