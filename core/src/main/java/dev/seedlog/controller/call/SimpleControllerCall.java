package dev.seedlog.controller.call;

import dev.seedlog.machine.Decision;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.request.RequestReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A controller API whose response has a single error code. */
public class SimpleControllerCall<Q extends WireMessage, A extends WireMessage> extends ControllerCall<Q, A> {

    private final BiFunction<CallContext, Q, Decision<MetadataRecord, A>> decide;
    private final Function<Rejection, A> rejected;
    private final Function<A, Short> error;

    public SimpleControllerCall(Api api, RequestReader<Q> requests, RequestReader<A> responses,
            BiFunction<CallContext, Q, Decision<MetadataRecord, A>> decide, Function<Rejection, A> rejected,
            Function<A, Short> error) {
        super(api, requests, responses);
        this.decide = decide;
        this.rejected = rejected;
        this.error = error;
    }

    @Override
    protected Decision<MetadataRecord, A> decide(CallContext call, Q request) {
        return decide.apply(call, request);
    }

    @Override
    public A rejected(Q request, short version, Rejection rejection) {
        return rejected.apply(rejection);
    }

    @Override
    public short error(A response) {
        return error.apply(response);
    }
}
