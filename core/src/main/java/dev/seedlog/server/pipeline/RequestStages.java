package dev.seedlog.server.pipeline;

import dev.seedlog.env.Clock;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.request.grant.Authorizer;
import dev.seedlog.server.quota.ClientQuotas;
import dev.seedlog.server.security.AuditLog;

/**
 * Defines the order in which a decoded request passes through the processing stages before reaching its handler, on
 * brokers and controllers.
 */
public final class RequestStages {

    private RequestStages() {
    }

    /**
     * The stages in the order in which a request passes them. Those after {@code routing} run on the shard that owns
     * the request, the others on the shard of the client's connection.
     *
     * @param routing sends a request, or its parts, to the shards that own them
     * @param metadataGate delays responses until all shards have the metadata that they show
     */
    public static RequestStage[] inOrder(ClientQuotas quotas, Clock clock, Authorizer authorizer, MetadataView metadata,
            RequestStage routing, RequestStage metadataGate, AuditLog audit) {
        return new RequestStage[] {
            new QuotaStage(quotas, clock),
            new AuthorizationStage(authorizer, metadata),
            new NodeRequestStage(),
            routing,
            metadataGate,
            new AccessStage(authorizer, metadata),
            new AuditStage(audit, authorizer, metadata),
        };
    }
}
