package dev.seedlog.env;

import org.jspecify.annotations.Nullable;

/** Thrown when an address cannot be bound, or when TLS keys and certificates cannot be loaded. */
public final class NetworkException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The message contains the address or listener, and the reason. */
    public NetworkException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
