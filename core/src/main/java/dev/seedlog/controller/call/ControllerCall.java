package dev.seedlog.controller.call;

import dev.seedlog.machine.Command;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * Describes one controller API: how to decode its messages, handle a request and build an error response. Each handler
 * exposes an instance as a constant, which the API table refers to.
 *
 * @param <Q> the request
 * @param <A> the response
 */
public abstract class ControllerCall<Q extends WireMessage, A extends WireMessage> {

    private static final int TIMEOUT_MS = 30_000;

    private final Api api;
    private final RequestReader<Q> requests;
    private final RequestReader<A> responses;

    protected ControllerCall(Api api, RequestReader<Q> requests, RequestReader<A> responses) {
        this.api = api;
        this.requests = requests;
        this.responses = responses;
    }

    public final Api api() {
        return api;
    }

    /** The request decoder. */
    public final RequestReader<Q> requests() {
        return requests;
    }

    /** The client's request context; null if this node originates the request. */
    public @Nullable RequestContext client() {
        return null;
    }

    /** The response decoder. */
    public final RequestReader<A> responses() {
        return responses;
    }

    /** Wraps a request in a state machine command that calls {@link #decide}. */
    public final Command<MetadataRecord, A> command(ControllerState controller, Q request, short version) {
        return at -> decide(new CallContext(controller, at, client(), version), request);
    }

    /**
     * Returns the response and the metadata records to append. Must not modify the active controller's state.
     *
     * @throws dev.seedlog.machine.RejectedException if the whole request is rejected
     */
    protected abstract Decision<MetadataRecord, A> decide(CallContext call, Q request);

    /**
     * Adapts a request that this node originates to an API version, by dropping fields that the version cannot carry.
     */
    public Q inVersion(Q request, short version) {
        return request;
    }

    /** Builds the error response for a request that was rejected as a whole. */
    public abstract A rejected(Q request, short version, Rejection rejection);

    /** Like {@link #rejected}, with the error code's default message. */
    public final A failed(Q request, short version, ErrorCode error) {
        return rejected(request, version, new Rejection(error, error.message()));
    }

    /** The response's top-level error code or, if it only has an error code per entry, the first entry's code. */
    public abstract short error(A response);

    /** The request timeout: 30 seconds, unless a subclass uses the request's timeout field. */
    public int timeoutMs(Q request) {
        return TIMEOUT_MS;
    }
}
