package dev.seedlog.base.config;

import org.jspecify.annotations.Nullable;

/**
 * A setting that can be overridden per group, with the broker keys that define its default and its bounds.
 *
 * @param ofBroker the broker key that provides the default
 * @param min the broker key that sets the lower bound, if any
 * @param max the broker key that sets the upper bound, if any
 */
public record GroupConfigKey(ConfigKey ofGroup, ConfigKey ofBroker, @Nullable ConfigKey min, @Nullable ConfigKey max) {

    /**
     * The keys for a name such as {@code consumer.x}, whose limits are {@code group.consumer.min.x} and {@code max.x}.
     */
    public static GroupConfigKey of(String name) {
        int dot = name.indexOf('.');
        String type = "group." + name.substring(0, dot);
        String rest = name.substring(dot + 1);
        return new GroupConfigKey(ConfigDefinition.GROUP.key(name), ConfigDefinition.BROKER.key("group." + name),
                ConfigDefinition.BROKER.find(type + ".min." + rest).orElse(null),
                ConfigDefinition.BROKER.find(type + ".max." + rest.replaceFirst("^num\\.", "")).orElse(null));
    }
}
