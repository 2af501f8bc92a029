package dev.seedlog.env;

import org.jspecify.annotations.Nullable;

/** An address cannot be bound, or keys and certificates for TLS cannot be loaded. */
public final class NetworkException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The message contains the address or listener, and the reason. */
    public NetworkException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
