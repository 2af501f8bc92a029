package dev.seedlog.server.pipeline;

import dev.seedlog.server.security.Permission;
import dev.seedlog.wire.WireMessage;
import java.util.List;

/**
 * The authorization rules for an API.
 *
 * @param permissions the required permissions
 * @param filters the per-resource authorization filters, applied in reverse order
 * @param <Q> the request's type
 */
public record AccessRules<Q extends WireMessage>(List<Permission<Q>> permissions, List<AccessFilter<Q>> filters) {
}
