package dev.seedlog.wire.frame;

import dev.seedlog.env.CloseReason;
import dev.seedlog.wire.WireReader;

/** Receives the result of one request. One of its methods is called, once; both if the response is malformed. */
public interface ResponseHandler {

    /**
     * The response arrived. Everything read from it is valid until the end of the turn.
     *
     * @param body positioned at the response's body
     * @param version the version of the request
     * @throws dev.seedlog.wire.WireFormatException if it is malformed: the connection is closed, and {@link #onLost} is
     *     called
     */
    void onResponse(WireReader body, short version);

    /** The connection was closed without a response. Unless it was refused, the request may have been processed. */
    void onLost(CloseReason why);

    /** A {@link PeerChannel} did not send the request, because the peer would not understand it. */
    default void onUnsupported(String problem) {
        onLost(CloseReason.PROTOCOL_ERROR);
    }
}
