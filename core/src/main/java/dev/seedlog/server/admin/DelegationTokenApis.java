package dev.seedlog.server.admin;

import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.security.CreateDelegationTokenHandler;
import dev.seedlog.controller.security.ExpireDelegationTokenHandler;
import dev.seedlog.controller.security.RenewDelegationTokenHandler;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.pipeline.ApiRow;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;

/** Registers the APIs that create, renew and expire delegation tokens (KIP-48), on brokers and controllers. */
final class DelegationTokenApis {

    private final ApiTable apis;
    private final ControllerGateway controller;

    DelegationTokenApis(ApiTable apis, ControllerGateway controller) {
        this.apis = apis;
        this.controller = controller;
    }

    void register() {
        handle(CreateDelegationTokenHandler.CALL, ControllerCallHandler.row(apis, CreateDelegationTokenHandler.CALL)
                .filteredBy(DelegationTokenFilters.CREATE));
        // The token names the users that may renew or expire it.
        handle(RenewDelegationTokenHandler.CALL, ControllerCallHandler.row(apis, RenewDelegationTokenHandler.CALL)
                .needsNoPermission());
        handle(ExpireDelegationTokenHandler.CALL, ControllerCallHandler.row(apis, ExpireDelegationTokenHandler.CALL)
                .needsNoPermission());
    }

    private <Q extends WireMessage> void handle(ControllerCall<Q, ?> call, ApiRow<Q> row) {
        RequestHandler<Q> decided = new ControllerCallHandler<>(call, controller);
        row.handledBy((context, request) -> {
            if (context.client().mayHaveDelegationTokens()) {
                decided.handle(context, request);
            } else {
                context.respond(call.failed(request, context.version(),
                        ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED));
            }
        });
    }
}
