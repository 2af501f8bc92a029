package dev.seedlog.wire.frame;

import dev.seedlog.env.CloseReason;
import dev.seedlog.wire.WireReader;

/**
 * Receives the result of one request. Exactly one call completes the request, except that a malformed response causes
 * {@code onResponse} to be followed by {@code onLost}.
 */
public interface ResponseHandler {

    /**
     * The response arrived. Everything read from it is valid until the end of the event loop iteration.
     *
     * @param body positioned at the response's body
     * @param version the version of the request
     * @throws dev.seedlog.wire.WireFormatException if it is malformed: the connection is closed, and {@link #onLost} is
     *     called
     */
    void onResponse(WireReader body, short version);

    /** The connection closed before a response. The request may have been processed, unless the reason is REFUSED. */
    void onLost(CloseReason why);

    /** A {@link PeerChannel} did not send the request, because the peer would not understand it. */
    default void onUnsupported(String problem) {
        onLost(CloseReason.PROTOCOL_ERROR);
    }

    /** An interim response arrived, which does not complete the request. Only a request that asks for them gets any. */
    default void onInterimResponse(WireReader body, short version) {
    }
}
