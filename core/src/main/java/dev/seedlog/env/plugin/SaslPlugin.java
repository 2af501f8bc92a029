package dev.seedlog.env.plugin;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Implements either the client side or the server side of a SASL mechanism. */
public interface SaslPlugin extends Plugin {

    /** One authentication exchange. Calls may come from different threads, but never concurrently. */
    @FunctionalInterface
    interface Session {
        /** Handles the peer's next message. A client session starts with an empty message. */
        Step evaluate(byte[] message) throws PluginException;
    }

    /**
     * The result of handling one message.
     *
     * @param reply the message for the peer, or null if there is none
     * @param isComplete whether this side expects no more messages
     * @param identity the authenticated client; set only in the last step of a server session
     */
    record Step(@Nullable ByteBuffer reply, boolean isComplete, @Nullable Identity identity) {

        /** A step whose reply is an array that nobody modifies. */
        public static Step of(byte @Nullable [] reply, boolean isComplete, @Nullable Identity identity) {
            return new Step(reply == null ? null : ByteBuffer.wrap(reply), isComplete, identity);
        }

        /** The reply, or an empty array if there is none. */
        public byte[] replyBytes() {
            return reply == null ? new byte[0] : reply.array();
        }
    }

    /**
     * An authenticated client.
     *
     * @param authorizationId the user name, or the full Kerberos principal name
     * @param defaultRealm this host's default Kerberos realm; empty for other mechanisms
     * @param expiresAtMillis the wall-clock time at which the credential expires, or {@link Long#MAX_VALUE}
     */
    record Identity(String authorizationId, String defaultRealm, long expiresAtMillis) {
    }

    /** Starts an exchange. {@code serverHost} is the host name of the server side of the connection. */
    Session start(String serverHost) throws PluginException;
}
