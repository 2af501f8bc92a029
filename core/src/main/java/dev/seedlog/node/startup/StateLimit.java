package dev.seedlog.node.startup;

import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.server.config.EffectiveBrokerConfigs;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The current size of a stored-state budget, which an operator can change without a restart. A dynamic value may apply
 * to nodes with different heaps, and a node must be able to load all the state that it admits. The value is therefore
 * capped, but never below the node's static value.
 */
public final class StateLimit {
    private static final Logger LOG = LoggerFactory.getLogger(StateLimit.class);

    private final ConfigKey key;
    private final EffectiveBrokerConfigs configs;
    private final long staticBytes;
    private final long maxBytes;
    private final boolean logsCap;
    /** The configuration that {@link #bytes} was computed from. */
    private @Nullable Config config;
    private long bytes;

    /**
     * @param byDefault the budget's fraction of the heap if the setting is absent
     * @param logsCap whether to warn about a capped value; one instance per node and setting should do so
     */
    public StateLimit(NodeLimits limits, ConfigKey key, HeapBudget byDefault, boolean logsCap) {
        this.key = key;
        this.configs = new EffectiveBrokerConfigs(limits.node());
        this.staticBytes = limits.bytes(key, byDefault);
        this.maxBytes = Math.max(staticBytes, byDefault.maxLoadableBytes(limits.memoryBytes()));
        this.logsCap = logsCap;
    }

    /** The limit in bytes, given the cluster's dynamic configuration. */
    public long bytes(ConfigsImage image) {
        Config latest = configs.of(image);
        if (latest != config) {
            long wantedBytes = wantedBytes(latest);
            boolean hasChanged = config == null || wantedBytes != wantedBytes(config);
            if (logsCap && hasChanged && wantedBytes > maxBytes) {
                LOG.warn("{}={} is more than this node's heap can load; using {}. Increase the heap size for a larger"
                        + " budget.", key, wantedBytes, maxBytes);
            }
            config = latest;
            bytes = Math.min(wantedBytes, maxBytes);
        }
        return bytes;
    }

    private long wantedBytes(Config in) {
        return in.isSet(key) ? in.getLong(key) : staticBytes;
    }
}
