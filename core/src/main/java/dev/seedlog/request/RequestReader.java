package dev.seedlog.request;

import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;

/**
 * Decodes requests for one Kafka API.
 *
 * @param <Q> the request's type
 */
@FunctionalInterface
public interface RequestReader<Q extends WireMessage> {

    /**
     * Reads a request.
     *
     * @throws dev.seedlog.wire.WireFormatException if it is malformed
     */
    Q read(WireReader in, short version);
}
