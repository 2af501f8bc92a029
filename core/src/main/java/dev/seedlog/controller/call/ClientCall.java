package dev.seedlog.controller.call;

import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.WireMessage;

/**
 * A controller request made on behalf of a client. If it is forwarded, it is wrapped in an {@code Envelope}, and the
 * receiving node authorizes the client.
 *
 * @param <Q> the request
 * @param <A> the response
 */
public final class ClientCall<Q extends WireMessage, A extends WireMessage> extends DelegatingCall<Q, A> {
    private final RequestContext client;

    /** Makes a call on behalf of a client. */
    public ClientCall(ControllerCall<Q, A> call, RequestContext client) {
        super(call);
        this.client = client;
    }

    @Override
    public RequestContext client() {
        return client;
    }
}
