package dev.seedlog.server.pipeline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.security.Permission;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * Identifies connections from other cluster nodes, which are allowed to use a memory reserve that ordinary clients
 * cannot use. A connection counts as coming from a node once it sends an authorized request that requires
 * CLUSTER_ACTION, so this stage must run after {@link AuthorizationStage}.
 */
public final class NodeRequestStage implements RequestStage {

    @Override
    public <Q extends WireMessage> @Nullable RequestHandler<Q> before(ApiDefinition<Q> api,
            @Nullable RequestHandler<Q> next) {
        Permission<Q> ofNodes = api.access().permissions().stream()
                .filter(each -> each.isOfWholeRequest() && each.operation() == AclOperation.CLUSTER_ACTION)
                .findFirst().orElse(null);
        return ofNodes == null ? next : (context, request) -> {
            if (requireNonNull(ofNodes.resourceName()).apply(request) != null) {
                context.markAsNode();
            }
            requireNonNull(next).handle(context, request);
        };
    }
}
