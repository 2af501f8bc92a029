package dev.seedlog.server.config;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigSynonym;
import dev.seedlog.base.config.GroupConfigKey;
import dev.seedlog.base.config.OffsetReset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** Validates group configs, including the minimum and maximum values that the broker allows. */
final class GroupKeys {

    private static final String OFFSET_RESET = "share.auto.offset.reset";
    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    private static final List<String> KINDS = List.of("consumer", "share", "streams");

    private GroupKeys() {
    }

    /**
     * Validates all configurations of a group.
     *
     * @throws ConfigException with all invalid values
     */
    static void validate(TreePMap<String, String> settings, Config broker) {
        List<String> problems = new ArrayList<>();
        Map<String, Object> values = new LinkedHashMap<>();
        for (ConfigKey key : ConfigDefinition.GROUP.keys()) {
            String own = settings.get(key.name());
            values.put(key.name(), own == null ? inherited(key, broker) : key.parse(own));
            if (own != null) {
                checkBounds(key, ((values.get(key.name()) instanceof Number number) ? number : null), broker, problems);
            }
        }
        settings.forEach((name, value) -> {
            if (ConfigDefinition.GROUP.find(name).isEmpty()) {
                problems.add("Unknown group config name: " + name);
            } else if (name.equals(OFFSET_RESET) && OffsetReset.parse(value) == null) {
                problems.add("Invalid value '" + value + "' for configuration " + name
                        + ": it must be latest, earliest or by_duration:PnDTnHnMn.nS");
            } else if (name.equals(DEAD_LETTER_TOPIC) && value.trim().startsWith("__")) {
                problems.add(name + ": DLQ topic name must not start with '__'");
            }
        });
        for (String kind : KINDS) {
            String session = kind + ".session.timeout.ms";
            String heartbeat = kind + ".heartbeat.interval.ms";
            if (number(values, session) <= number(values, heartbeat)) {
                problems.add(session + " must be greater than " + heartbeat);
            }
        }
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
    }

    private static @Nullable Object inherited(ConfigKey key, Config broker) {
        for (ConfigSynonym synonym : key.synonyms()) {
            return broker.value(ConfigDefinition.BROKER.key(synonym.name()));
        }
        return key.defaultValue();
    }

    private static long number(Map<String, Object> values, String name) {
        return ((Number) requireNonNull(values.get(name))).longValue();
    }

    private static void checkBounds(ConfigKey key, @Nullable Number value, Config broker, List<String> problems) {
        if (value == null) {
            return;
        }
        GroupConfigKey limits = GroupConfigKey.of(key.name());
        if (limits.min() != null && value.longValue() < broker.getLong(limits.min())) {
            problems.add(key.name() + " must be greater than or equal to " + limits.min().name() + ", which is "
                    + broker.getLong(limits.min()));
        }
        if (limits.max() != null && value.longValue() > broker.getLong(limits.max())) {
            problems.add(key.name() + " must be less than or equal to " + limits.max().name() + ", which is "
                    + broker.getLong(limits.max()));
        }
    }
}
