package dev.seedlog.server.sasl;

import dev.seedlog.wire.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** The server side of one SASL authentication attempt, using a single mechanism. */
public interface SaslExchange {

    /** The expiration of an identity that does not expire. */
    long NEVER = Long.MAX_VALUE;

    /**
     * Handles the client's next message.
     *
     * @return the response, perhaps empty
     * @throws SaslException if authentication has failed
     */
    byte[] respondTo(byte[] message) throws SaslException;

    /** The authenticated user's name, or null until authentication succeeds. */
    @Nullable String user();

    /** The id of the delegation token that the client authenticated with, if any. */
    default @Nullable String delegationTokenId() {
        return null;
    }

    /** The wall-clock time in milliseconds at which the user's credential expires, or {@link #NEVER}. */
    default long expiresAtMillis() {
        return NEVER;
    }

    /**
     * The existing user that the client tried to authenticate as, for the audit log. Null for an unknown name, which
     * may be a password that was entered in the wrong field.
     */
    default @Nullable String claimedUser() {
        return user();
    }

    /** The reason for a failure that was sent to the client, but that the client has not acknowledged yet. */
    default @Nullable String pendingFailure() {
        return null;
    }
}
