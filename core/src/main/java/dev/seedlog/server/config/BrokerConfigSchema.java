package dev.seedlog.server.config;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigTexts;
import dev.seedlog.base.config.ConfigType;
import dev.seedlog.base.config.TopicConfig;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.controller.call.ConfigSchema;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigSource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateTopicsResponse.CreatableTopicConfigs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the controller validate configs and look up their defaults, using this node's config definitions. */
public final class BrokerConfigSchema implements ConfigSchema {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerConfigSchema.class);

    private final EffectiveTopicConfigs effective;
    private final EffectiveBrokerConfigs ofNode;
    private final ConfigDescriber describer;
    private final TieredTopicValidator tiering;
    private final NodeConfig node;
    /** The values that new topics inherit from {@link #inheritedFrom}. One request can create thousands of topics. */
    private final Map<String, CreatableTopicConfigs> inherited = new TreeMap<>();
    private @Nullable ConfigsImage inheritedFrom;

    /** Uses the node's properties as defaults. */
    public BrokerConfigSchema(NodeConfig node) {
        this.effective = new EffectiveTopicConfigs(node);
        this.ofNode = new EffectiveBrokerConfigs(node);
        this.describer = new ConfigDescriber(node);
        this.tiering = new TieredTopicValidator(effective, node.hasTieredStorage());
        this.node = node;
    }

    @Override
    public void validate(ConfigsImage configs, ConfigResource resource, TreePMap<String, String> after) {
        TreePMap<String, String> before = configs.of(resource);
        try {
            if (resource.type() == ConfigResource.TOPIC) {
                requireShortValues(ConfigDefinition.TOPIC, after, before);
                effective.validate(after, before);
                tiering.validateTopic(configs, resource.name(), after);
            } else if (resource.type() == ConfigResource.BROKER) {
                DynamicBrokerKeys.validate(after, before, !resource.name().isEmpty());
                requireSameControllerAuthentications(after, before);
                effective.validateDefaults(after, before);
                tiering.validateDefaults(configs, resource, after);
            } else if (resource.type() == ConfigResource.GROUP) {
                requireShortValues(ConfigDefinition.GROUP, after, before);
                GroupKeys.validate(after, node.config());
            } else if (resource.type() == ConfigResource.CLIENT_METRICS) {
                ClientMetricsConfig.parse(after);
            } else if (!after.isEmpty()) {
                throw new ConfigException("configuration resource type " + resource.type() + " is not supported");
            }
        } catch (ConfigException e) {
            // Kafka's brokers check their own settings, and report every problem as an invalid request.
            throw new RejectedException(
                    resource.type() == ConfigResource.BROKER ? ErrorCode.INVALID_REQUEST : ErrorCode.INVALID_CONFIG,
                    e.getMessage());
        }
        warnOfNoEffect(resource, after, before);
    }

    /** Long values that are already stored, perhaps by Apache Kafka, do not prevent other changes. */
    private static void requireShortValues(ConfigDefinition keys, Map<String, String> after,
            Map<String, String> before) {
        after.forEach((name, value) -> {
            if (value.length() > ConfigKey.MAX_SCALAR_LENGTH && !value.equals(before.get(name))
                    && keys.find(name).filter(key -> !key.range().isPerPartition()).isPresent()) {
                throw new ConfigException("The value of " + name + " has " + value.length()
                        + " characters, but the limit is " + ConfigKey.MAX_SCALAR_LENGTH);
            }
        });
    }

    private void requireSameControllerAuthentications(TreePMap<String, String> after, TreePMap<String, String> before) {
        after.forEach((name, value) -> DynamicBrokerKeys.ofAuthentications(name).ifPresent(override -> {
            if (!value.equals(before.get(name))
                    && node.controllerListenerNames().stream().anyMatch(override.listener()::equalsIgnoreCase)) {
                throw new ConfigException("Cannot update " + name + " dynamically: nodes authenticate to controllers"
                        + " before they can read it; change it in the node's own configuration and restart it");
            }
        }));
    }

    /** Kafka's tools always set such keys, so they are accepted with a warning in the log. */
    private static void warnOfNoEffect(ConfigResource resource, TreePMap<String, String> after,
            TreePMap<String, String> before) {
        List<String> withoutEffect = withoutEffect(resource, after, before);
        if (!withoutEffect.isEmpty()) {
            LOG.warn("Configuration of {} has no effect, because it is not implemented: {}", nameOf(resource),
                    String.join(", ", withoutEffect));
        }
    }

    /** The new settings that are not implemented and differ from the default. */
    static List<String> withoutEffect(ConfigResource resource, TreePMap<String, String> after,
            TreePMap<String, String> before) {
        List<String> found = new ArrayList<>();
        after.forEach((name, value) -> {
            boolean changed = !value.equals(before.get(name));
            if (changed && find(resource.type(), name).filter(key -> !key.implemented()
                    && !key.isDefault(value)).isPresent()) {
                found.add(name + "=" + value);
            }
        });
        return found;
    }

    private static String nameOf(ConfigResource resource) {
        return switch (resource.type()) {
            case ConfigResource.TOPIC -> "topic " + resource.name();
            case ConfigResource.BROKER -> resource.name().isEmpty() ? "all brokers" : "broker " + resource.name();
            case ConfigResource.GROUP -> "group " + resource.name();
            default -> "client metrics " + resource.name();
        };
    }

    @Override
    public Map<String, String> normalize(byte resourceType, Map<String, String> values) {
        Map<String, String> normalized = new TreeMap<>(values);
        values.forEach((name, value) -> {
            Optional<ConfigKey> key =
                    resourceType == ConfigResource.BROKER ? DynamicBrokerKeys.keyOf(name) : find(resourceType, name);
            if (value != null && key.isPresent()) {
                normalized.put(name, normalize(key.get(), value));
            }
        });
        return Collections.unmodifiableMap(normalized);
    }

    private static String normalize(ConfigKey key, String value) {
        try {
            return requireNonNull(ConfigTexts.of(key.type().parse(value)));
        } catch (IllegalArgumentException e) {
            // A request may repeat an invalid value that is already stored. Such a value has no effect.
            return value;
        }
    }

    @Override
    public boolean isList(byte resourceType, String key) {
        return find(resourceType, key).map(found -> found.type() == ConfigType.LIST).orElse(false);
    }

    @Override
    public @Nullable String defaultValue(byte resourceType, String key) {
        return find(resourceType, key).map(ConfigKey::defaultText).orElse(null);
    }

    @Override
    public @Nullable String effectiveTopicValue(ConfigsImage configs, String topic, String key) {
        return ConfigTexts.of(effective.of(configs, topic).value(ConfigDefinition.TOPIC.key(key)));
    }

    @Override
    public MinIsr minIsr(ConfigsImage configs, String topic) {
        return effective.minIsr(configs, configs.of(ConfigResource.topic(topic)), effective.of(configs, topic));
    }

    @Override
    public Config effectiveNodeConfig(ConfigsImage configs) {
        return ofNode.of(configs);
    }

    @Override
    public List<CreatableTopicConfigs> effectiveTopicConfigs(ConfigsImage configs,
            TreePMap<String, String> ofTopic, int replicationFactor) {
        TopicConfig config = effective.ofNew(configs, ofTopic);
        List<CreatableTopicConfigs> all = new ArrayList<>();
        if (configs != inheritedFrom) {
            inheritedFrom = configs;
            inherited.clear();
        }
        for (ConfigKey key : ConfigDefinition.TOPIC.keys()) {
            if (key.equals(TopicConfigKeys.MIN_INSYNC_REPLICAS)) {
                ConfigDescriber.Described minIsr = describer.minIsr(configs, ofTopic, config, replicationFactor);
                all.add(CreatableTopicConfigs.builder().name(key.name()).value(minIsr.value())
                        .configSource(minIsr.source().id()).build());
                continue;
            }
            CreatableTopicConfigs described =
                    ofTopic.containsKey(key.name()) ? describe(key, config, ConfigSource.TOPIC)
                            : inherited.computeIfAbsent(key.name(),
                                    name -> describe(key, config, describer.topicSource(configs, ofTopic, key)));
            if (described.configSource() != ConfigSource.DEFAULT.id() || !InternalKeys.contains(key.name())) {
                all.add(described);
            }
        }
        return all;
    }

    private static CreatableTopicConfigs describe(ConfigKey key, TopicConfig config, ConfigSource source) {
        return CreatableTopicConfigs.builder().name(key.name())
                .value(key.sensitive() ? null : ConfigTexts.of(config.value(key)))
                .isSensitive(key.sensitive()).configSource(source.id()).build();
    }

    private static Optional<ConfigKey> find(byte resourceType, String key) {
        return switch (resourceType) {
            case ConfigResource.TOPIC -> ConfigDefinition.TOPIC.find(key);
            case ConfigResource.BROKER -> ConfigDefinition.BROKER.find(key);
            case ConfigResource.GROUP -> ConfigDefinition.GROUP.find(key);
            case ConfigResource.CLIENT_METRICS -> ConfigDefinition.CLIENT_METRICS.find(key);
            default -> Optional.empty();
        };
    }
}
