package dev.seedlog.wire.sasl;

import org.jspecify.annotations.Nullable;

/** The client side of a single SASL authentication exchange. Each mechanism has an implementation. */
public interface SaslClient {

    /**
     * Handles a message of the server.
     *
     * @throws SaslException if the server does not follow the protocol, or does not know the credential
     */
    void receive(byte[] message) throws SaslException;

    /**
     * Computes the next message for about a millisecond at most.
     *
     * @return true if {@link #next()} is ready
     */
    boolean compute();

    /** The delay before {@link #compute()} is called again. */
    default long pauseNanos() {
        return 0;
    }

    /** The next message for the server; null if authentication is complete. */
    byte @Nullable [] next();
}
