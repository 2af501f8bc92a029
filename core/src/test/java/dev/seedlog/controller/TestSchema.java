package dev.seedlog.controller;

import dev.seedlog.base.config.Config;
import dev.seedlog.controller.call.ConfigSchema;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MinIsr;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateTopicsResponse.CreatableTopicConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/** A few keys. The value of "retention.ms" is a number. */
final class TestSchema implements ConfigSchema {

    private static final TreeMap<String, String> DEFAULTS = new TreeMap<>(Map.of("cleanup.policy", "delete",
            "retention.ms", "604800000", "min.insync.replicas", "1", "unclean.leader.election.enable", "false"));

    @Override
    public void validate(ConfigsImage configs, ConfigResource resource, TreePMap<String, String> after) {
        for (Map.Entry<String, String> config : after.entrySet()) {
            if (!DEFAULTS.containsKey(config.getKey())) {
                throw new RejectedException(ErrorCode.INVALID_CONFIG, "Unknown key " + config.getKey());
            }
            if (config.getKey().equals("retention.ms") && !config.getValue().matches("-?[0-9]+")) {
                throw new RejectedException(ErrorCode.INVALID_CONFIG, "Not a number: " + config.getValue());
            }
        }
    }

    @Override
    public Map<String, String> normalize(byte resourceType, Map<String, String> values) {
        return values;
    }

    @Override
    public boolean isList(byte resourceType, String key) {
        return key.equals("cleanup.policy");
    }

    @Override
    public String defaultValue(byte resourceType, String key) {
        return DEFAULTS.get(key);
    }

    @Override
    public String effectiveTopicValue(ConfigsImage configs, String topic, String key) {
        String ofTopic = configs.value(ConfigResource.topic(topic), key);
        String ofCluster = configs.value(ConfigResource.ALL_BROKERS, key);
        return ofTopic != null ? ofTopic : ofCluster != null ? ofCluster : DEFAULTS.get(key);
    }

    @Override
    public MinIsr minIsr(ConfigsImage configs, String topic) {
        return MinIsr.of(Integer.parseInt(effectiveTopicValue(configs, topic, "min.insync.replicas")));
    }

    @Override
    public Config effectiveNodeConfig(ConfigsImage configs) {
        return Config.of(List.of());
    }

    @Override
    public List<CreatableTopicConfigs> effectiveTopicConfigs(ConfigsImage configs,
            TreePMap<String, String> ofTopic, int replicationFactor) {
        List<CreatableTopicConfigs> effective = new ArrayList<>();
        DEFAULTS.forEach((key, value) -> effective.add(CreatableTopicConfigs.builder().name(key)
                .value(ofTopic.containsKey(key) ? ofTopic.get(key) : value).build()));
        return effective;
    }
}
