package dev.seedlog.server.service;

import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.pipeline.FailureResponse;
import dev.seedlog.server.pipeline.PartialRequest;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.wire.WireMessage;

/**
 * Removes information that the client is not authorized to see from a response.
 *
 * @param <Q> the request's type
 * @param <A> the response's type
 */
@FunctionalInterface
public interface ResponseFilter<Q extends WireMessage, A extends WireMessage> extends AccessFilter<Q> {

    /** Returns the response for the client. */
    A visible(ClientAccess access, A response);

    @Override
    @SuppressWarnings("FunctionalInterfaceMethodChanged") // The two kinds of lambda have different parameters.
    default void handle(RequestContext context, Q request, ClientAccess access, RequestHandler<Q> next,
            FailureResponse<Q> failure) {
        PartialRequest.<Q, A>handle(context, request, next, response -> visible(access, response));
    }
}
