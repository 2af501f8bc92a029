package dev.seedlog.server.pipeline;

import dev.seedlog.request.ClientInfo;
import dev.seedlog.server.quota.QuotaClass;
import dev.seedlog.wire.WireMessage;
import java.util.function.BiPredicate;

/**
 * The quota that an API's requests count towards.
 *
 * @param kind the quota
 * @param exempt tests whether a request is exempt from the quota because it comes from another node
 * @param <Q> the request's type
 */
public record ApiQuota<Q extends WireMessage>(QuotaClass kind, BiPredicate<ClientInfo, Q> exempt) {
}
