package dev.seedlog.metadata;

import dev.seedlog.base.config.TopicConfigKeys;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The dynamic configurations in a metadata image. Contains only explicitly set values, not defaults.
 *
 * @param byResource the values by key, by resource
 */
public record ConfigsImage(TreePMap<ConfigResource, TreePMap<String, String>> byResource) {

    /** No configurations. */
    public static final ConfigsImage EMPTY = new ConfigsImage(TreePMap.empty());

    /** The configurations of a resource. */
    public TreePMap<String, String> of(ConfigResource resource) {
        TreePMap<String, String> configs = byResource.get(resource);
        return configs == null ? TreePMap.empty() : configs;
    }

    /** The value of a resource's key. */
    public @Nullable String value(ConfigResource resource, String key) {
        return of(resource).get(key);
    }

    /** Whether a topic has {@code remote.storage.enable}, for which brokers have no default. */
    public boolean isTiered(String topic) {
        return isTiered(of(ConfigResource.topic(topic)));
    }

    /** Whether a topic with these values of its own is tiered. */
    public static boolean isTiered(Map<String, String> values) {
        String value = values.get(TopicConfigKeys.REMOTE_STORAGE_ENABLE.name());
        return value != null && value.trim().equalsIgnoreCase("true");
    }

    /** These configurations with another value; null deletes it. */
    public ConfigsImage with(ConfigResource resource, String key, @Nullable String value) {
        TreePMap<String, String> configs = of(resource);
        TreePMap<String, String> changed = value == null ? configs.minus(key) : configs.plus(key, value);
        return new ConfigsImage(changed.isEmpty() ? byResource.minus(resource) : byResource.plus(resource, changed));
    }

    ConfigsImage without(ConfigResource resource) {
        return new ConfigsImage(byResource.minus(resource));
    }
}
