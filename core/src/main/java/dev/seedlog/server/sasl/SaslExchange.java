package dev.seedlog.server.sasl;

import dev.seedlog.wire.sasl.SaslException;
import org.jspecify.annotations.Nullable;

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
    @Nullable String user();

    /** The id of the user's delegation token with which the client has logged in. */
    default @Nullable String delegationTokenId() {
        return null;
    }

    /** The wall-clock time in milliseconds at which the user's credential expires, or {@link #NEVER}. */
    default long expiresAtMillis() {
        return NEVER;
    }
}
