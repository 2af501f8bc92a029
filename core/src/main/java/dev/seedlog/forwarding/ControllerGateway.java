package dev.seedlog.forwarding;

import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.machine.Reply;
import dev.seedlog.wire.WireMessage;

/** Sends requests to the active controller. */
public interface ControllerGateway {

    /**
     * Sends a request.
     *
     * @param version the version of request and response, which some decisions depend on; a node's own request is
     *     downgraded if the controller does not support this version
     * @param timeoutMs the time limit for the response
     * @param reply receives the response; NOT_CONTROLLER if there is no active controller here and no way to another;
     *     REQUEST_TIMED_OUT without a response, so that the request may have been executed
     */
    <Q extends WireMessage, A extends WireMessage> void submit(ControllerCall<Q, A> call, short version, Q request,
            long timeoutMs, Reply<A> reply);

    /** Sends a request in the highest common version. */
    default <Q extends WireMessage, A extends WireMessage> void submit(ControllerCall<Q, A> call, Q request,
            long timeoutMs, Reply<A> reply) {
        submit(call, call.api().highestVersion(), request, timeoutMs, reply);
    }
}
