package dev.seedlog.server.admin;

import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.pipeline.FailureResponse;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.security.Permission;
import dev.seedlog.server.service.Checks;
import dev.seedlog.server.service.ItemFilter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;

/**
 * Authorizes FindCoordinator, which requires DESCRIBE on each group or transactional id, and CLUSTER_ACTION for a share
 * coordinator key. Requests before version 4 contain a single key.
 */
public final class FindCoordinatorFilter implements AccessFilter<FindCoordinatorRequest> {

    private static final short FIRST_VERSION_WITH_MANY_KEYS = 4;
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;
    private static final byte SHARE = 2;

    private static final AccessFilter<FindCoordinatorRequest> MANY = new ItemFilter<>(
            FindCoordinatorRequest::coordinatorKeys,
            (request, keys) -> request.toBuilder().coordinatorKeys(keys).build(),
            (access, request, key) -> errorOf(access, request.keyType(), key),
            FindCoordinatorResponse::coordinators,
            (response, found) -> response.toBuilder().coordinators(found).build());

    @Override
    public void handle(RequestContext context, FindCoordinatorRequest request, ClientAccess access,
            RequestHandler<FindCoordinatorRequest> next, FailureResponse<FindCoordinatorRequest> failure) {
        if (context.version() >= FIRST_VERSION_WITH_MANY_KEYS) {
            MANY.handle(context, request, access, next, failure);
            return;
        }
        ErrorCode error = errorOf(access, request.keyType(), request.key());
        if (error == ErrorCode.NONE) {
            next.handle(context, request);
        } else {
            context.respond(failure.of(request, context.version(), error));
        }
    }

    private static ErrorCode errorOf(ClientAccess access, byte keyType, String key) {
        return switch (keyType) {
            case GROUP -> Checks.resource(access, AclOperation.DESCRIBE, ResourceType.GROUP, key);
            case TRANSACTION -> Checks.resource(access, AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, key);
            case SHARE -> Checks.resource(access, AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER,
                    Permission.CLUSTER_NAME);
            default -> ErrorCode.NONE;
        };
    }
}
