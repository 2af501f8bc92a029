package dev.seedlog.machine;

import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The error of a rejected command.
 *
 * @param error the error code
 * @param message the error message; null for that of the code
 */
public record Rejection(ErrorCode error, @Nullable String message) {

    /** An error without its own message. */
    public static Rejection of(ErrorCode error) {
        return new Rejection(error, null);
    }
}
