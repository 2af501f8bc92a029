package dev.seedlog.server.pipeline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.metadata.MetadataView;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.request.grant.Authorizer;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.security.Permission;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes the individual resources in a request after the request has been routed to its shard.
 * {@link AuthorizationStage} has already checked the permissions that apply to the entire request.
 */
public final class AccessStage implements RequestStage {

    private final Authorizer authorizer;
    private final MetadataView metadata;

    /** Uses this authorizer. */
    public AccessStage(Authorizer authorizer, MetadataView metadata) {
        this.authorizer = authorizer;
        this.metadata = metadata;
    }

    @Override
    public <Q extends WireMessage> @Nullable RequestHandler<Q> before(ApiDefinition<Q> api,
            @Nullable RequestHandler<Q> next) {
        if (next == null) {
            return null;
        }
        RequestHandler<Q> handler = next;
        for (AccessFilter<Q> filter : api.access().filters()) {
            if (authorizer != Authorizer.NONE || filter.appliesWithoutAuthorizer()) {
                handler = filtered(api, filter, handler);
            }
        }
        if (authorizer != Authorizer.NONE) {
            for (Permission<Q> permission : api.access().permissions()) {
                if (!permission.isOfWholeRequest() && api.owner() instanceof RequestOwner.SeveralShards<Q> several) {
                    handler = filtered(api, splitting(several.splitter(), permission), requireNonNull(handler));
                }
            }
        }
        return handler;
    }

    private <Q extends WireMessage> RequestHandler<Q> filtered(ApiDefinition<Q> api, AccessFilter<Q> filter,
            RequestHandler<Q> next) {
        return (context, request) -> filter.handle(context, request, new ClientAccess(authorizer, metadata, context),
                next, api.failure());
    }

    private static <Q extends WireMessage, A extends WireMessage> AccessFilter<Q> splitting(
            Splitter<Q, A> splitter, Permission<Q> permission) {
        return new SplitFilter<>(splitter, permission);
    }
}
