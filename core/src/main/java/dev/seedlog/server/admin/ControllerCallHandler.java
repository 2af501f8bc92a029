package dev.seedlog.server.admin;

import dev.seedlog.controller.call.ClientCall;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.pipeline.ApiRow;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.service.CommandReplies;
import dev.seedlog.wire.WireMessage;

/**
 * Handles an API that the active controller implements. A request on a controller listener is submitted directly to the
 * controller, and a request on a broker listener is forwarded.
 *
 * @param <Q> the request's type
 * @param <A> the response's type
 */
final class ControllerCallHandler<Q extends WireMessage, A extends WireMessage> implements RequestHandler<Q> {

    private final ControllerCall<Q, A> call;
    private final ControllerGateway controller;

    ControllerCallHandler(ControllerCall<Q, A> call, ControllerGateway controller) {
        this.call = call;
        this.controller = controller;
    }

    /** Starts the row of such an API. */
    static <Q extends WireMessage> ApiRow<Q> row(ApiTable apis, ControllerCall<Q, ?> call) {
        return apis.serve(call.api(), call.requests()).forwarded().failsWith(call::failed);
    }

    @Override
    public void handle(RequestContext context, Q request) {
        controller.submit(new ClientCall<>(call, context), context.version(), request, call.timeoutMs(request),
                CommandReplies.of(context, rejection -> call.rejected(request, context.version(), rejection)));
    }
}
