package dev.seedlog.specs.quorum;

import dev.seedlog.controller.ConfigSchema;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.wire.message.CreateTopicsResponse.CreatableTopicConfigs;
import java.util.List;
import org.pcollections.TreePMap;

/** Accepts any key with any value. */
final class AnyKeys implements ConfigSchema {

    @Override
    public void validate(ConfigResource resource, TreePMap<String, String> after,
            TreePMap<String, String> before) {
        // All values are valid.
    }

    @Override
    public boolean isList(byte resourceType, String key) {
        return false;
    }

    @Override
    public String defaultValue(byte resourceType, String key) {
        return null;
    }

    @Override
    public String effectiveTopicValue(ConfigsImage configs, String topic, String key) {
        return key.equals("min.insync.replicas") ? "1" : key.startsWith("unclean") ? "false" : null;
    }

    @Override
    public List<CreatableTopicConfigs> effectiveTopicConfigs(ConfigsImage configs,
            TreePMap<String, String> ofTopic) {
        return List.of();
    }
}
