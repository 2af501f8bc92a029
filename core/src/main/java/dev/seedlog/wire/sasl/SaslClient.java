package dev.seedlog.wire.sasl;

import org.jspecify.annotations.Nullable;

/** The client side of a single SASL authentication exchange. Each mechanism has an implementation. */
public interface SaslClient {

    /** The {@link #pauseNanos()} of a client that notifies its {@link Progress} instead of being polled. */
    long UNTIL_NOTIFIED = -1;

    /** Receives the outcome of a step that runs on another thread. */
    interface Progress {
        /** The next call of {@link SaslClient#compute()} will return true. */
        void onReady();

        void onFailed(String reason);
    }

    /** Called before the first step, with the host name of the server. */
    default void attach(String serverHost, Progress progress) {
        // Only plugins need the host, or run on other threads.
    }

    /** Abandons the exchange. */
    default void close() {
        // Only plugins have work to cancel.
    }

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
