package dev.seedlog.server.pipeline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.request.grant.Authorizer;
import dev.seedlog.server.security.Permission;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.frame.PeerChannel;
import dev.seedlog.wire.message.ApiVersionsRequest;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Identifies connections from other cluster nodes, whose requests never wait behind client requests and may use a
 * memory reserve. A connection counts as coming from a node once it sends an authorized request that requires
 * CLUSTER_ACTION, so this stage must run after {@link AuthorizationStage}.
 *
 * <p>A node's first such request can be large, and would wait behind clients that share the node's principal. Seedlog
 * nodes therefore identify themselves earlier, in their ApiVersions request. That claim needs CLUSTER_ACTION too.
 */
public final class NodeRequestStage implements RequestStage {

    private final Authorizer authorizer;

    public NodeRequestStage(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    @Override
    public <Q extends WireMessage> @Nullable RequestHandler<Q> before(ApiDefinition<Q> api,
            @Nullable RequestHandler<Q> next) {
        BiPredicate<RequestContext, Q> isOfNode = testOf(api);
        return isOfNode == null ? next : (context, request) -> {
            if (isOfNode.test(context, request)) {
                context.markAsNode();
            }
            requireNonNull(next).handle(context, request);
        };
    }

    /** Returns null if no request of the API identifies a node. */
    private <Q extends WireMessage> @Nullable BiPredicate<RequestContext, Q> testOf(ApiDefinition<Q> api) {
        if (api.api() == Api.API_VERSIONS) {
            return (context, request) -> isNodeHandshake(context, (ApiVersionsRequest) request);
        }
        Permission<Q> ofNodes = api.access().permissions().stream()
                .filter(each -> each.isOfWholeRequest() && each.operation() == AclOperation.CLUSTER_ACTION)
                .findFirst().orElse(null);
        return ofNodes == null ? null
                : (context, request) -> requireNonNull(ofNodes.resourceName()).apply(request) != null;
    }

    private boolean isNodeHandshake(RequestContext context, ApiVersionsRequest request) {
        return request.clientSoftwareName().equals(PeerChannel.SOFTWARE_NAME) && context.connection().isAuthenticated()
                && authorizer.isAllowed(context.client(), AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER,
                        Permission.CLUSTER_NAME);
    }
}
