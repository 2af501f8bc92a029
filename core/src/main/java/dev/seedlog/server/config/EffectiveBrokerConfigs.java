package dev.seedlog.server.config;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The effective configuration of this broker. The precedence is: dynamic value of this broker, dynamic default of all
 * brokers, the node's properties, the default.
 */
public final class EffectiveBrokerConfigs {

    private static final Logger LOG = LoggerFactory.getLogger(EffectiveBrokerConfigs.class);

    private final NodeConfig node;
    /** The logged warnings. The configuration is computed after each change of any resource. */
    private final Set<String> warnings = new LinkedHashSet<>();
    private @Nullable ConfigsImage newest;
    @LateInit
    private Config config;

    /** Uses the node's properties. */
    public EffectiveBrokerConfigs(NodeConfig node) {
        this.node = node;
    }

    /** The configuration for this metadata. The same object is returned until it changes. */
    public Config of(ConfigsImage configs) {
        if (configs != newest) {
            newest = configs;
            config = of(configs.of(ConfigResource.ALL_BROKERS), configs.of(ConfigResource.broker(node.nodeId())));
        }
        return config;
    }

    /**
     * The configuration for other dynamic values. Invalid ones are ignored with a warning: they may come from another
     * version, or from Apache Kafka.
     *
     * @param ofAll the values for all brokers
     * @param ofThis the values for this broker
     */
    public Config of(TreePMap<String, String> ofAll, TreePMap<String, String> ofThis) {
        List<ConfigEntry> entries = new ArrayList<>();
        add(ofAll, "all brokers", entries);
        add(ofThis, "broker " + node.nodeId(), entries);
        return entries.isEmpty() ? node.config() : node.config().with(entries);
    }

    private void add(TreePMap<String, String> settings, String source, List<ConfigEntry> entries) {
        settings.forEach((name, value) -> {
            ConfigEntry entry = new ConfigEntry(name, value, source);
            if (DynamicBrokerKeys.isDynamic(name) && isValid(entry)) {
                entries.add(entry);
            }
        });
    }

    private boolean isValid(ConfigEntry entry) {
        try {
            Config.of(List.of(entry));
            return true;
        } catch (ConfigException e) {
            if (warnings.add(e.getMessage())) {
                LOG.warn("Ignored an invalid dynamic setting of {}", e.getMessage());
            }
            return false;
        }
    }
}
