package dev.seedlog.server.quota;

import dev.seedlog.request.RequestContext;
import org.jspecify.annotations.Nullable;

/** Looks up the quotas that apply to a client. */
@FunctionalInterface
public interface ClientQuotas {

    /** No client has quotas. */
    ClientQuotas NONE = context -> null;

    /** The quotas of the client that sent a request; null if it has none. */
    @Nullable LimitedClient find(RequestContext context);

    /** The quotas for writes on behalf of a client that may have disconnected; null if it has none. */
    default @Nullable DeferredQuota findDeferred(String principalName, String clientId) {
        return null;
    }
}
