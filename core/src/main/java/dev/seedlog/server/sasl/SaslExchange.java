package dev.seedlog.server.sasl;

import dev.seedlog.wire.sasl.SaslException;

/** The server's side of one login with one mechanism. */
public interface SaslExchange {

    /** The expiration of an identity that does not expire. */
    long NEVER = Long.MAX_VALUE;

    /**
     * Handles the client's next message.
     *
     * @return the response, perhaps empty
     * @throws SaslException if the login has failed
     */
    byte[] respondTo(byte[] message) throws SaslException;

    /** The name of the user after a successful login; null before. */
    String user();

    /** The id of the user's delegation token with which the client has logged in, or null. */
    default String delegationTokenId() {
        return null;
    }

    /** The wall-clock time in milliseconds at which the user's credential expires, or {@link #NEVER}. */
    default long expiresAtMillis() {
        return NEVER;
    }
}
