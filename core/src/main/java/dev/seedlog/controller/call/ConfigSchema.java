package dev.seedlog.controller.call;

import dev.seedlog.base.config.Config;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.wire.message.CreateTopicsResponse.CreatableTopicConfigs;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** Defines the topic, broker, group and client metrics configuration keys, with their validation rules and defaults. */
public interface ConfigSchema {

    /**
     * Validates all configurations of a resource.
     *
     * @param configs the current values of all resources
     * @param resource a topic, broker, group or client metrics subscription
     * @param after the new values
     * @throws dev.seedlog.machine.RejectedException if a key or a value is invalid
     */
    void validate(ConfigsImage configs, ConfigResource resource, TreePMap<String, String> after);

    /**
     * Normalizes values before a policy plugin sees them: " TRUE" becomes "true", and "-01" becomes "-1". Null values
     * and the values of unknown keys are unchanged.
     */
    Map<String, String> normalize(byte resourceType, Map<String, String> values);

    /** Whether the key has a list, so that values can be appended. */
    boolean isList(byte resourceType, String key);

    /** The default value of a key. */
    @Nullable String defaultValue(byte resourceType, String key);

    /**
     * Returns the effective value of a topic configuration. The order of precedence is: the topic override, this node's
     * dynamic value, the cluster-wide dynamic value, this node's properties, and the default.
     */
    @Nullable String effectiveTopicValue(ConfigsImage configs, String topic, String key);

    /** The {@code min.insync.replicas} that this node would use as the leader of a topic's partitions. */
    MinIsr minIsr(ConfigsImage configs, String topic);

    /** The effective configuration of this node. The same object is returned while {@code configs} is the same. */
    Config effectiveNodeConfig(ConfigsImage configs);

    /** All configurations of a topic, sorted by name, for the response of CreateTopics. Sensitive values are null. */
    List<CreatableTopicConfigs> effectiveTopicConfigs(ConfigsImage configs, TreePMap<String, String> ofTopic,
            int replicationFactor);
}
