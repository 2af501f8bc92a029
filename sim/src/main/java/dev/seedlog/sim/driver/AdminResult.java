package dev.seedlog.sim.driver;

import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The result of an admin call, after any retries.
 *
 * @param error the error, or {@code NONE}
 * @param message the broker's explanation of the error
 * @param value what a successful call returns
 * @param isCertain false if the call failed but may still have taken effect
 * @param <T> the type of the value
 */
public record AdminResult<T>(ErrorCode error, @Nullable String message, @Nullable T value, boolean isCertain) {

    /** Whether the call has succeeded. */
    public boolean isOk() {
        return error == ErrorCode.NONE;
    }
}
