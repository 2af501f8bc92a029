package dev.seedlog.server.pipeline;

import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.wire.WireMessage;

/**
 * Authorizes the individual resources in a request, on the shard that handles the request. A filter is stateless and
 * shared by all shards.
 *
 * @param <Q> the request's type
 */
@FunctionalInterface
public interface AccessFilter<Q extends WireMessage> {

    /**
     * Calls the next handler with what the client may access, and adds errors for the rest to the response.
     *
     * @param failure creates the response for a denied part
     */
    void handle(RequestContext context, Q request, ClientAccess access, RequestHandler<Q> next,
            FailureResponse<Q> failure);

    /** Whether the filter also runs on a node without an authorizer, where every client has all permissions. */
    default boolean appliesWithoutAuthorizer() {
        return false;
    }
}
