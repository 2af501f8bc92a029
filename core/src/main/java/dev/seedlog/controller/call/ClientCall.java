package dev.seedlog.controller.call;

import dev.seedlog.machine.Decision;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.WireMessage;

/**
 * A controller request made on behalf of a client. If it is forwarded, it is wrapped in an {@code Envelope}, and the
 * receiving node authorizes the client.
 *
 * @param <Q> the request
 * @param <A> the response
 */
public final class ClientCall<Q extends WireMessage, A extends WireMessage> extends ControllerCall<Q, A> {

    private final ControllerCall<Q, A> call;
    private final RequestContext client;

    /** Makes a call on behalf of a client. */
    public ClientCall(ControllerCall<Q, A> call, RequestContext client) {
        super(call.api(), call.requests(), call.responses());
        this.call = call;
        this.client = client;
    }

    @Override
    public RequestContext client() {
        return client;
    }

    @Override
    protected Decision<MetadataRecord, A> decide(CallContext context, Q request) {
        return call.decide(context, request);
    }

    @Override
    public A rejected(Q request, short version, Rejection rejection) {
        return call.rejected(request, version, rejection);
    }

    @Override
    public short error(A response) {
        return call.error(response);
    }

    @Override
    public int timeoutMs(Q request) {
        return call.timeoutMs(request);
    }
}
