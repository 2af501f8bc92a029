package dev.seedlog.server.pipeline;

import dev.seedlog.metadata.MetadataView;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.request.grant.Authorizer;
import dev.seedlog.server.audit.AuditRule;
import dev.seedlog.server.audit.AuditRules;
import dev.seedlog.server.audit.PendingAudit;
import dev.seedlog.server.security.AuditLog;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import org.jspecify.annotations.Nullable;

/**
 * Records administrative changes in the audit log. This stage runs last, so it sees only authorized resources, and also
 * sees the requests that a handler issues on a client's behalf. The authorizer logs the denied resources.
 */
record AuditStage(AuditLog log, Authorizer authorizer, MetadataView metadata) implements RequestStage {

    @Override
    public <Q extends WireMessage> @Nullable RequestHandler<Q> before(ApiDefinition<Q> api,
            @Nullable RequestHandler<Q> next) {
        AuditRule<?, ?> rule = AuditRules.of(api.api());
        return rule == null || next == null ? next : (context, request) -> {
            ClientAccess access = new ClientAccess(authorizer, metadata, context);
            // Only the client id distinguishes a transaction coordinator from a super user.
            if (api.api() == Api.WRITE_TXN_MARKERS && access.clientId().startsWith("broker-") && access.isNode()) {
                log.addCoordinator(context);
            } else {
                PendingAudit.begin(log, rule, context, access, request);
            }
            next.handle(context, request);
        };
    }
}
