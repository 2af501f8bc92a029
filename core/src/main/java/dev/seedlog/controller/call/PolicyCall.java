package dev.seedlog.controller.call;

import dev.seedlog.machine.Decision;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.wire.WireMessage;

/**
 * A controller request that has no effect until the policy plugins have decided on all of its changes.
 *
 * @param <Q> the request
 * @param <A> the response
 */
public final class PolicyCall<Q extends WireMessage, A extends WireMessage> extends DelegatingCall<Q, A> {
    private final PolicyDecisions decisions;

    /** The response must be ignored while {@code decisions} has undecided changes. */
    public PolicyCall(ControllerCall<Q, A> call, PolicyDecisions decisions) {
        super(call);
        this.decisions = decisions;
    }

    @Override
    protected Decision<MetadataRecord, A> decide(CallContext context, Q request) {
        Decision<MetadataRecord, A> decision = super.decide(context.with(decisions), request);
        return decisions.hasUndecided() ? Decision.immediate(decision.response()) : decision;
    }
}
