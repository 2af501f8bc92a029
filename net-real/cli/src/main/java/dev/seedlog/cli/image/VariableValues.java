package dev.seedlog.cli.image;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ListenerKey;
import dev.seedlog.base.config.PropertiesParser;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Parses environment variable values using properties file syntax. This matches the Apache and Bitnami images, which
 * write {@code key=value} to a properties file in UTF-8 that Kafka then reads as ISO 8859-1.
 */
final class VariableValues {

    private VariableValues() {
    }

    /**
     * The entry of a variable, followed by any settings on additional lines of the value.
     *
     * @param warn receives a warning without the value, which may be a secret
     * @throws dev.seedlog.base.config.ConfigException if an escape is malformed
     */
    static List<ConfigEntry> parse(ConfigEntry variable, Consumer<String> warn) {
        String value = new String(variable.value().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        List<ConfigEntry> lines = PropertiesParser.parse("key=" + value, variable.source());
        List<ConfigEntry> entries = new ArrayList<>();
        entries.add(new ConfigEntry(variable.name(), lines.get(0).value(), variable.source()));
        lines.stream().skip(1).filter(line -> isSetting(line.name())).forEach(entries::add);
        if (entries.size() < lines.size()) {
            warn.accept("a line break ends the value of " + variable.source() + ", as in Kafka's images, and the rest"
                    + " is ignored; end a line with \\ to continue it");
        }
        return entries;
    }

    private static boolean isSetting(String name) {
        return ConfigDefinition.BROKER.find(name).isPresent() || ListenerKey.parse(name).isPresent();
    }
}
