package dev.seedlog.server.admission;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.metadata.security.ClientQuota;
import dev.seedlog.metadata.security.QuotaEntity;
import dev.seedlog.metadata.security.QuotaKey;
import dev.seedlog.wire.metadata.ClientQuotaRecord.EntityData;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Connection creation rate limits, in connections per second.
 *
 * @param ofNode {@code max.connection.creation.rate}
 * @param byListener per-listener rate overrides, by listener name
 * @param protectedListener the listener that is exempt from the node-wide rate
 * @param byHost {@code connection_creation_rate} of addresses and host names
 * @param defaultOfAddresses the rate of all other addresses
 */
public record ConnectionRateLimits(double ofNode, Map<String, Double> byListener, @Nullable String protectedListener,
        Map<String, Double> byHost, double defaultOfAddresses) {

    /** The value for no limit. */
    public static final double UNLIMITED = Double.POSITIVE_INFINITY;

    /** No limits. */
    public static final ConnectionRateLimits NONE = new ConnectionRateLimits(UNLIMITED, Collections.emptyMap(), null,
            Collections.emptyMap(), UNLIMITED);

    private static final ConfigKey RATE = BrokerConfigKeys.MAX_CONNECTION_CREATION_RATE;

    /** Copies the maps. */
    public ConnectionRateLimits {
        byListener = Collections.unmodifiableMap(new LinkedHashMap<>(byListener));
        byHost = Collections.unmodifiableMap(new LinkedHashMap<>(byHost));
    }

    /** The limits in a configuration and in quotas. */
    public static ConnectionRateLimits of(NodeConfig node, Config config,
            TreePMap<QuotaEntity, TreePMap<String, Double>> quotas) {
        double ofNode = rate(config);
        Map<String, Double> byListener = new LinkedHashMap<>();
        for (ListenerConfig listener : node.listeners()) {
            Config own = config.forListener(listener.name());
            if (!own.entry(RATE).equals(config.entry(RATE))) {
                byListener.put(listener.name(), rate(own));
            }
        }
        Map<String, Double> byHost = new LinkedHashMap<>();
        double defaultOfAddresses = UNLIMITED;
        for (QuotaEntity entity : quotas.keySet()) {
            Double rate = ClientQuota.limit(quotas, QuotaKey.CONNECTION_CREATION_RATE, entity);
            EntityData part = entity.parts().get(0);
            if (rate != null && part.entityName() == null) {
                defaultOfAddresses = rate;
            } else if (rate != null) {
                byHost.put(part.entityName(), rate);
            }
        }
        ConnectionRateLimits all = new ConnectionRateLimits(ofNode, byListener, node.protectedListener(), byHost,
                defaultOfAddresses);
        return ofNode == UNLIMITED && byListener.isEmpty() && byHost.isEmpty() && defaultOfAddresses == UNLIMITED
                ? NONE : all;
    }

    /** As in Kafka, a rate of 0 still admits a connection per second, so an operator can correct the setting. */
    private static double rate(Config config) {
        int rate = config.getInt(RATE);
        return rate == Integer.MAX_VALUE ? UNLIMITED : Math.max(1, rate);
    }

    double ofListener(String name) {
        return byListener.getOrDefault(name, UNLIMITED);
    }

    boolean isProtected(String listener) {
        return listener.equals(protectedListener);
    }
}
