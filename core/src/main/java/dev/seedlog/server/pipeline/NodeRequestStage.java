package dev.seedlog.server.pipeline;

import dev.seedlog.metadata.AclOperation;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.security.Permission;
import dev.seedlog.wire.WireMessage;

/**
 * Recognizes the connections of other nodes, which may use the reserve of the memory budget. A node has sent a request
 * that needs CLUSTER_ACTION, so this stage must follow the {@link AuthorizationStage}.
 */
public final class NodeRequestStage implements RequestStage {

    @Override
    public <Q extends WireMessage> RequestHandler<Q> before(ApiDefinition<Q> api, RequestHandler<Q> next) {
        Permission<Q> ofNodes = api.access().permissions().stream()
                .filter(each -> each.isOfWholeRequest() && each.operation() == AclOperation.CLUSTER_ACTION)
                .findFirst().orElse(null);
        return ofNodes == null ? next : (context, request) -> {
            if (ofNodes.resourceName().apply(request) != null) {
                context.connection().markAsNode();
            }
            next.handle(context, request);
        };
    }
}
