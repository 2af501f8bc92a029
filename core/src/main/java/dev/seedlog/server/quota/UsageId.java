package dev.seedlog.server.quota;

import dev.seedlog.metadata.security.QuotaKey;
import java.util.Comparator;

/**
 * Identifies the clients that share a quota, on all shards.
 *
 * @param key the kind of quota
 * @param user the user; empty for all
 * @param clientId the client id; empty for all
 */
public record UsageId(QuotaKey key, String user, String clientId) implements Comparable<UsageId> {
    private static final Comparator<UsageId> ORDER =
            Comparator.comparing(UsageId::key).thenComparing(UsageId::user).thenComparing(UsageId::clientId);

    @Override
    public int compareTo(UsageId other) {
        return ORDER.compare(this, other);
    }
}
