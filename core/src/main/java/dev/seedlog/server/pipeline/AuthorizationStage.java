package dev.seedlog.server.pipeline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.CloseReason;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.request.grant.Authorizer;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.security.Permission;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a request if the client is missing a permission that the entire request needs. {@link AccessStage} later
 * checks per-resource permissions, where a denial fails only part of the request.
 */
public final class AuthorizationStage implements RequestStage {

    private final Authorizer authorizer;
    private final MetadataView metadata;

    /** Uses this authorizer. */
    public AuthorizationStage(Authorizer authorizer, MetadataView metadata) {
        this.authorizer = authorizer;
        this.metadata = metadata;
    }

    @Override
    public <Q extends WireMessage> @Nullable RequestHandler<Q> before(ApiDefinition<Q> api,
            @Nullable RequestHandler<Q> next) {
        List<Permission<Q>> needed = api.access().permissions().stream().filter(Permission::isOfWholeRequest).toList();
        if (authorizer == Authorizer.NONE || needed.isEmpty()) {
            return next;
        }
        return (context, request) -> {
            Permission<Q> denied = firstDenied(needed, context, request);
            if (denied == null) {
                requireNonNull(next).handle(context, request);
            } else {
                reject(api, context, request, denied.resourceType().denied());
            }
        };
    }

    private <Q extends WireMessage> @Nullable Permission<Q> firstDenied(List<Permission<Q>> needed,
            RequestContext context,
            Q request) {
        for (Permission<Q> permission : needed) {
            String name = requireNonNull(permission.resourceName()).apply(request);
            if (name != null && !permission.isGranted(new ClientAccess(authorizer, metadata, context), name)) {
                return permission;
            }
        }
        return null;
    }

    /** Fails an entire request, or closes the connection if the API has no response for that. */
    static <Q extends WireMessage> void reject(ApiDefinition<Q> api, RequestContext context, Q request,
            ErrorCode error) {
        WireMessage response = api.failure().of(request, context.version(), error);
        if (response == null) {
            context.disconnect(CloseReason.PROTOCOL_ERROR);
        } else {
            context.respond(response);
        }
    }
}
