package dev.seedlog.server.pipeline;

import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * Creates the response for a failed request. It is stateless and shared by all shards.
 *
 * @param <Q> the request's type
 */
@FunctionalInterface
public interface FailureResponse<Q extends WireMessage> {

    /** The response for the request's version. */
    @Nullable WireMessage of(Q request, short version, ErrorCode error);
}
