package dev.seedlog.cli.client;

import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.cli.ConfigProviders;
import dev.seedlog.cli.PropertiesFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads a Kafka client properties file. */
public final class ClientProperties {

    private ClientProperties() {
    }

    /**
     * The entries by name, with the values of configuration providers.
     *
     * @throws ConfigException if the file cannot be read
     */
    public static Map<String, ConfigEntry> read(Path file, Map<String, String> environment) {
        Map<String, ConfigEntry> properties = new LinkedHashMap<>();
        try {
            ConfigProviders.resolve(PropertiesFile.read(file), environment)
                    .forEach(entry -> properties.put(entry.name(), entry));
        } catch (IOException e) {
            throw new ConfigException("cannot read the client properties " + file + ": " + CommandFailure.reason(e));
        }
        return properties;
    }
}
