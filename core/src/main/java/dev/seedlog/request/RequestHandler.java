package dev.seedlog.request;

import dev.seedlog.wire.WireMessage;

/**
 * Handles requests for one Kafka API.
 *
 * @param <Q> the request's type
 */
@FunctionalInterface
public interface RequestHandler<Q extends WireMessage> {

    /**
     * Handles a request and responds now or later. The {@code bytes} and {@code records} fields are valid until the end
     * of the current event loop iteration.
     */
    void handle(RequestContext context, Q request);
}
