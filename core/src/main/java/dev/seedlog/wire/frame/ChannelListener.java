package dev.seedlog.wire.frame;

import dev.seedlog.env.CloseReason;
import dev.seedlog.metric.TrafficMeter;

/** Receives the lifecycle events of an outgoing connection. */
public interface ChannelListener {

    /** The connection is established. Requests that were sent earlier have waited for it. */
    void onConnected();

    /** The TLS handshake or SASL authentication failed for this reason. {@link #onClosed} follows. */
    default void onRejected(String reason) {
    }

    /** A {@link PeerChannel} has received the peer's API versions, which proves that the peer serves requests. */
    default void onNegotiated() {
    }

    /** A {@link PeerChannel} has no common version for a request. The connection stays open. */
    default void onUnsupported() {
    }

    /** The connection was closed or could not be established. The handlers of pending requests were called before. */
    void onClosed(CloseReason why);

    /** The meter for the traffic of the connection. By default the traffic is not reported. */
    default TrafficMeter traffic() {
        return new TrafficMeter(() -> 0);
    }
}
