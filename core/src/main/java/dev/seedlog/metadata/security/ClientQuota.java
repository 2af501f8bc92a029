package dev.seedlog.metadata.security;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The quota that applies to a client. Clients that resolve to the same {@code user} and {@code clientId} share the
 * quota, and their usage is counted together.
 *
 * @param key the kind of quota
 * @param user the user; empty if the quota is shared by all users
 * @param clientId the client id; empty if the quota is shared by all client ids
 * @param limit the configured quota value
 */
public record ClientQuota(QuotaKey key, String user, String clientId, double limit) {

    private static final String ALL = "";
    private static final String OTHERS = "(others)";
    private static final int MAX_CLIENT_ID_LENGTH = 256;

    /** Truncates the client id under which usage is tracked, so long ids with a common prefix share a quota. */
    public ClientQuota {
        clientId = truncate(clientId);
    }

    /** The prefix of a client id under which usage is tracked. */
    public static String truncate(String clientId) {
        return clientId.substring(0, Math.min(clientId.length(), MAX_CLIENT_ID_LENGTH));
    }

    /** The same quota, shared by all of the user's client ids that the node has no capacity to track separately. */
    public ClientQuota ofOtherClientIds() {
        return clientId.isEmpty() ? this : new ClientQuota(key, user, OTHERS, limit);
    }

    /**
     * Finds the quota of a client. The first that exists applies: of the user with the client id, of the user, of the
     * client id. A named entity comes before the default of its type, and a named user before the default user.
     * Clients without a client id only have quotas of users.
     *
     * @return null if there is none
     */
    public static @Nullable ClientQuota find(TreePMap<QuotaEntity, TreePMap<String, Double>> quotas, QuotaKey key,
            String user,
            String clientId) {
        ClientQuota found = ofUser(quotas, key, user, user, clientId);
        if (found == null) {
            found = ofUser(quotas, key, null, user, clientId);
        }
        if (found == null && !clientId.isEmpty()) {
            Double limit = either(quotas, key, QuotaEntity.of(QuotaEntity.CLIENT_ID, clientId),
                    QuotaEntity.of(QuotaEntity.CLIENT_ID, null));
            found = limit == null ? null : new ClientQuota(key, ALL, clientId, limit);
        }
        return found;
    }

    /**
     * Finds the quota of a user or of the default user.
     *
     * @param named the user in the entity; null for the default
     */
    private static @Nullable ClientQuota ofUser(TreePMap<QuotaEntity, TreePMap<String, Double>> quotas, QuotaKey key,
            @Nullable String named, String user, String clientId) {
        Double limit = clientId.isEmpty() ? null : either(quotas, key, QuotaEntity.ofUserAndClientId(named, clientId),
                QuotaEntity.ofUserAndClientId(named, null));
        if (limit != null) {
            return new ClientQuota(key, user, clientId, limit);
        }
        limit = limit(quotas, key, QuotaEntity.of(QuotaEntity.USER, named));
        return limit == null ? null : new ClientQuota(key, user, ALL, limit);
    }

    private static @Nullable Double either(TreePMap<QuotaEntity, TreePMap<String, Double>> quotas, QuotaKey key,
            QuotaEntity first, QuotaEntity second) {
        Double limit = limit(quotas, key, first);
        return limit == null ? limit(quotas, key, second) : limit;
    }

    /** The value of an entity's own quota. */
    public static @Nullable Double limit(TreePMap<QuotaEntity, TreePMap<String, Double>> quotas, QuotaKey key,
            QuotaEntity entity) {
        TreePMap<String, Double> values = quotas.get(entity);
        return values == null ? null : values.get(key.text());
    }
}
