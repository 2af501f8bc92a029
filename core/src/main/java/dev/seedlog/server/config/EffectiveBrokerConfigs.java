package dev.seedlog.server.config;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves this broker's effective configuration. In order of precedence, a value comes from the per-broker dynamic
 * config, the cluster-wide dynamic default, the node's static properties, or the built-in default.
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

    /**
     * The configuration for this metadata. The same object is returned until it changes. Invalid values are ignored
     * with a warning: they may come from another version, or from Apache Kafka.
     */
    public Config of(ConfigsImage configs) {
        if (configs != newest) {
            newest = configs;
            config = of(configs.of(ConfigResource.ALL_BROKERS), configs.of(ConfigResource.broker(node.nodeId())),
                    this::warn);
        }
        return config;
    }

    /**
     * The configuration for dynamic values that a client proposes. Invalid ones are ignored; the controller rejects
     * them.
     *
     * @param ofAll the values for all brokers
     * @param ofThis the values for this broker
     */
    public Config of(TreePMap<String, String> ofAll, TreePMap<String, String> ofThis) {
        return of(ofAll, ofThis, invalid -> {});
    }

    private Config of(TreePMap<String, String> ofAll, TreePMap<String, String> ofThis,
            Consumer<ConfigException> onInvalid) {
        List<ConfigEntry> entries = new ArrayList<>(valid(ofAll, "all brokers", onInvalid));
        entries.addAll(valid(ofThis, "broker " + node.nodeId(), onInvalid));
        return entries.isEmpty() ? node.config() : node.config().with(entries);
    }

    private static List<ConfigEntry> valid(TreePMap<String, String> settings, String source,
            Consumer<ConfigException> onInvalid) {
        List<ConfigEntry> entries = new ArrayList<>();
        settings.forEach((name, value) -> {
            ConfigEntry entry = new ConfigEntry(name, value, source);
            try {
                if (DynamicBrokerKeys.isDynamic(name)) {
                    Config.of(List.of(entry));
                    entries.add(entry);
                }
            } catch (ConfigException e) {
                onInvalid.accept(e);
            }
        });
        return entries;
    }

    private void warn(ConfigException invalid) {
        if (warnings.add(invalid.getMessage())) {
            LOG.warn("Ignored an invalid dynamic setting of {}", invalid.getMessage());
        }
    }
}
