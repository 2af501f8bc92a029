package dev.seedlog.wire.frame;

import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * A request to another node for which the API version has not been chosen yet.
 *
 * @param api the API
 * @param maxVersion the version to use if the peer supports it
 * @param body creates the message, possibly in a later event loop iteration
 */
public record PeerRequest(Api api, short maxVersion, Body body) {
    /** Creates the message of a request. */
    @FunctionalInterface
    public interface Body {
        /** The message in a version; null if the peer cannot understand it, and the sender has another way. */
        @Nullable WireMessage in(short version);
    }

    /** A request in the highest common version. */
    public static PeerRequest of(Api api, Body body) {
        return new PeerRequest(api, api.highestVersion(), body);
    }

    /** Versions before Kafka 3.9's are never sent, because they drop fields that safety depends on. */
    short minVersion() {
        return (short) Math.min(maxVersion, PeerVersions.KAFKA_3_9.highest(api));
    }
}
