package dev.seedlog.server.sasl;

import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.env.plugin.SaslPlugin;
import dev.seedlog.env.plugin.VerifiedToken;
import org.jspecify.annotations.Nullable;

/** The server side of one SASL authentication attempt, using a single mechanism. */
public interface SaslExchange {

    /** The expiration of an identity that does not expire. */
    long NEVER = Long.MAX_VALUE;

    /** Receives the outcome of one message. Exactly one method is called, unless the exchange is closed first. */
    interface Callback {
        /** The response for the client, which may be empty. Authentication is complete if there is now a user. */
        void onResponse(byte[] response);

        /** Authentication has failed. The reason contains no secrets. */
        void onRejected(String reason);

        /** The credentials could not be checked, and the client may try again. */
        void onUnavailable(String reason);

        /** Reports the failure of a plugin call. */
        default void onFailure(PluginException failure) {
            if (failure.isRetriable()) {
                onUnavailable(String.valueOf(failure.getMessage()));
            } else {
                onRejected(String.valueOf(failure.getMessage()));
            }
        }
    }

    /**
     * Handles the client's next message. The callback runs either before this method returns or in a later event loop
     * iteration, and no other message may be passed until then.
     */
    void evaluate(byte[] message, Callback callback);

    /** Abandons the message that is being evaluated. */
    default void close() {
        // Only plugins have work to cancel.
    }

    /** The plugin's view of this exchange, for a principal builder; null if core runs the mechanism. */
    default SaslPlugin.@Nullable Session pluginSession() {
        return null;
    }

    /** The OAuth token that core has verified, for a principal builder; null for other exchanges. */
    default @Nullable VerifiedToken verifiedToken() {
        return null;
    }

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
