package dev.seedlog.cli.image;

import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The settings of the user, not yet validated, and the defaults that the image adds to them. */
final class ImageSettings {

    private static final String SOURCE = "the default of the image";

    private final Map<String, String> values = new HashMap<>();
    private final List<ConfigEntry> defaults = new ArrayList<>();

    ImageSettings(List<ConfigEntry> given) {
        given.forEach(entry -> values.put(entry.name(), entry.value()));
    }

    /** The items of a list; none if the key is unset or empty. */
    List<String> list(ConfigKey key) {
        return Arrays.stream(values.getOrDefault(key.name(), "").split(",")).map(String::strip)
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
        if (values.getOrDefault(entry.name(), "").isBlank()) {
            values.put(entry.name(), entry.value());
            defaults.add(entry);
        }
    }

    List<ConfigEntry> defaults() {
        return List.copyOf(defaults);
    }
}
