package dev.seedlog.server.sasl;

import dev.seedlog.wire.sasl.SaslException;

/** A SASL exchange that never blocks, and therefore runs on the connection's shard. */
interface BuiltInExchange extends SaslExchange {

    /**
     * Handles the client's next message.
     *
     * @return the response, which may be empty
     * @throws SaslException if authentication has failed
     */
    byte[] respondTo(byte[] message) throws SaslException;

    @Override
    default void evaluate(byte[] message, SaslExchange.Callback callback) {
        try {
            callback.onResponse(respondTo(message));
        } catch (SaslException e) {
            callback.onRejected(String.valueOf(e.getMessage()));
        }
    }
}
