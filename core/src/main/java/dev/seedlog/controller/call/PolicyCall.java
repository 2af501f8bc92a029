package dev.seedlog.controller.call;

import dev.seedlog.machine.Decision;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * A controller request that has no effect until the policy plugins have decided on all of its changes.
 *
 * @param <Q> the request
 * @param <A> the response
 */
public final class PolicyCall<Q extends WireMessage, A extends WireMessage> extends ControllerCall<Q, A> {

    private final ControllerCall<Q, A> call;
    private final PolicyDecisions decisions;

    /** The response must be ignored while {@code decisions} has undecided changes. */
    public PolicyCall(ControllerCall<Q, A> call, PolicyDecisions decisions) {
        super(call.api(), call.requests(), call.responses());
        this.call = call;
        this.decisions = decisions;
    }

    @Override
    public @Nullable RequestContext client() {
        return call.client();
    }

    @Override
    protected Decision<MetadataRecord, A> decide(CallContext context, Q request) {
        Decision<MetadataRecord, A> decision = call.decide(context.with(decisions), request);
        return decisions.hasUndecided() ? Decision.immediate(decision.response()) : decision;
    }

    @Override
    public A rejected(Q request, short version, Rejection rejection) {
        return call.rejected(request, version, rejection);
    }

    @Override
    public short error(A response) {
        return call.error(response);
    }
}
