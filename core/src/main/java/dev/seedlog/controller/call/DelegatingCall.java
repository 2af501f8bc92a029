package dev.seedlog.controller.call;

import dev.seedlog.machine.Decision;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * The base class for decorators of a {@link ControllerCall}.
 *
 * @param <Q> the request
 * @param <A> the response
 */
public abstract class DelegatingCall<Q extends WireMessage, A extends WireMessage> extends ControllerCall<Q, A> {
    private final ControllerCall<Q, A> delegate;

    DelegatingCall(ControllerCall<Q, A> delegate) {
        super(delegate.api(), delegate.requests(), delegate.responses());
        this.delegate = delegate;
    }

    @Override
    public @Nullable RequestContext client() {
        return delegate.client();
    }

    @Override
    protected Decision<MetadataRecord, A> decide(CallContext context, Q request) {
        return delegate.decide(context, request);
    }

    @Override
    public A rejected(Q request, short version, Rejection rejection) {
        return delegate.rejected(request, version, rejection);
    }

    @Override
    public short error(A response) {
        return delegate.error(response);
    }

    @Override
    public int timeoutMs(Q request) {
        return delegate.timeoutMs(request);
    }
}
