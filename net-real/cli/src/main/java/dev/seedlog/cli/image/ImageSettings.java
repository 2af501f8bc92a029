package dev.seedlog.cli.image;

import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The user's settings before validation, plus the defaults that the container image adds. */
final class ImageSettings {

    private static final String SOURCE = "the default of the image";

    private final Map<String, ConfigEntry> entries = new HashMap<>();
    private final List<ConfigEntry> defaults = new ArrayList<>();

    ImageSettings(List<ConfigEntry> given) {
        given.forEach(entry -> entries.put(entry.name(), entry));
    }

    /** The entry of a key, unless it is unset or blank. */
    Optional<ConfigEntry> entry(ConfigKey key) {
        return entry(key.name());
    }

    private Optional<ConfigEntry> entry(String name) {
        return Optional.ofNullable(entries.get(name)).filter(entry -> !entry.value().isBlank());
    }

    /** The items of a list; none if the key is unset or empty. */
    List<String> list(ConfigKey key) {
        return list(key.name());
    }

    List<String> list(String name) {
        return entry(name).stream().flatMap(entry -> Arrays.stream(entry.value().split(","))).map(String::strip)
                .filter(item -> !item.isEmpty()).toList();
    }

    boolean isSet(ConfigKey key) {
        return !list(key).isEmpty();
    }

    /** Sets a key unless it is set already. */
    void addDefault(ConfigKey key, String value) {
        addDefault(new ConfigEntry(key.name(), value, SOURCE));
    }

    void addDefault(ConfigEntry entry) {
        if (entry(entry.name()).isEmpty()) {
            override(entry);
        }
    }

    /** Sets a key even if the user has set it. */
    void override(ConfigEntry entry) {
        entries.put(entry.name(), entry);
        defaults.add(entry);
    }

    List<ConfigEntry> defaults() {
        return List.copyOf(defaults);
    }
}
