package dev.seedlog.base.config.node;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Parses {@code group.consumer.assignors}. The setting may refer to a built-in assignor by its Kafka class name, but no
 * class is ever loaded.
 */
public final class ConsumerAssignorNames {

    private static final List<String> BUILT_IN = List.of("uniform", "range");
    private static final String KAFKA_CLASS =
            "org\\.apache\\.kafka\\.coordinator\\.group\\.assignor\\.(Uniform|Range)Assignor";

    private ConsumerAssignorNames() {
    }

    /** The built-in assignors in the setting, in its order; all of them if it has none. */
    public static List<String> of(Config config) {
        List<String> names = all(config).filter(BUILT_IN::contains).distinct().toList();
        return names.isEmpty() ? BUILT_IN : names;
    }

    /** A warning for each other entry. */
    static List<String> warnings(Config config) {
        return all(config).filter(name -> !BUILT_IN.contains(name))
                .map(name -> BrokerConfigKeys.GROUP_CONSUMER_ASSIGNORS + " contains " + name + ", which is"
                        + " ignored; only " + String.join(" and ", BUILT_IN) + " exist")
                .toList();
    }

    private static Stream<String> all(Config config) {
        return config.getList(BrokerConfigKeys.GROUP_CONSUMER_ASSIGNORS).stream().map(
                name -> name.matches(KAFKA_CLASS) ? name.replaceFirst(KAFKA_CLASS, "$1").toLowerCase(Locale.ROOT)
                        : name);
    }
}
