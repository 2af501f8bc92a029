package dev.seedlog.cli;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.node.EnvironmentEntries;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.base.config.node.ZooKeeperSettings;
import dev.seedlog.base.config.security.BuiltInClasses;
import dev.seedlog.cli.image.ImageEnvironment;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a node from all sources.
 *
 * @param entries in ascending precedence: the configuration file (or the built-in defaults), then environment
 *     variables, then the command line
 * @param warnings warnings about ignored settings
 */
record ConfigSources(List<ConfigEntry> entries, List<String> warnings) {

    private static final String LOG_DIRS = BrokerConfigKeys.LOG_DIRS.name();
    private static final String LOG_DIR = BrokerConfigKeys.LOG_DIR.name();

    /**
     * Reads all sources.
     *
     * @param file the properties file
     * @param overrides items of the form {@code key=value}
     * @param dataDirectory the value of {@code --dir}
     * @throws ConfigException if the file cannot be read or an override is malformed
     */
    static ConfigSources read(@Nullable Path file, Map<String, String> environment, List<String> overrides,
            @Nullable Path dataDirectory) {
        Optional<ImageEnvironment> image = ImageEnvironment.of(environment);
        EnvironmentEntries fromEnvironment =
                EnvironmentEntries.of(image.map(ImageEnvironment::otherVariables).orElse(environment));
        List<ConfigEntry> entries = new ArrayList<>(image.map(ImageEnvironment::entries).orElse(List.of()));
        List<String> warnings = new ArrayList<>();
        List<ConfigEntry> variables = image.map(inside -> inside.parseValues(fromEnvironment.entries(), warnings::add))
                .orElse(fromEnvironment.entries());
        warnings.addAll(PropertiesFile.warnings(image.isPresent() ? variables : List.of()));
        entries.addAll(variables);
        for (String override : overrides) {
            ConfigEntry entry = parseOverride(override);
            if (dataDirectory != null && (entry.name().equals(LOG_DIRS) || entry.name().equals(LOG_DIR))) {
                throw new ConfigException("--dir and --override " + entry.name() + " are mutually exclusive");
            }
            entries.add(entry);
        }
        if (dataDirectory != null) {
            // Commas separate directories, so the path must not contain one.
            if (dataDirectory.toString().indexOf(',') >= 0) {
                throw new ConfigException("--dir '" + dataDirectory + "': a data directory path must not contain a"
                        + " comma");
            }
            entries.add(new ConfigEntry(LOG_DIRS, dataDirectory.toString(), "--dir"));
        }
        Path properties = file != null ? file : image.flatMap(ImageEnvironment::mountedConfig).orElse(null);
        List<ConfigEntry> first = properties == null ? List.of() : readFile(properties);
        entries.addAll(0, first);
        ZooKeeperSettings.check(entries, environment);
        boolean hasPlugin = entries.stream().anyMatch(BuiltInClasses::isPlugin);
        if (hasPlugin) {
            entries.addAll(first.size(), fromEnvironment.unknownEntries(environment));
        }
        image.ifPresent(inside -> entries.addAll(inside.defaultsFor(entries, warnings::add)));
        entries.addAll(0, properties == null ? StandaloneDefaults.entriesFor(entries)
                : StandaloneDefaults.replicationFor(entries));
        warnings.addAll(PropertiesFile.warnings(first));
        if (!hasPlugin && !fromEnvironment.ignored().isEmpty()) {
            warnings.add("ignoring environment variables that match no configuration: "
                    + String.join(", ", fromEnvironment.ignored().stream().map(EnvironmentEntries::withHint).toList()));
        }
        return new ConfigSources(ConfigProviders.resolve(List.copyOf(entries), environment), warnings);
    }

    private static List<ConfigEntry> readFile(Path file) {
        try {
            return PropertiesFile.read(file);
        } catch (NoSuchFileException e) {
            throw new ConfigException("the configuration " + file + ": there is no such file");
        } catch (IOException e) {
            throw new ConfigException("the configuration " + file + ": it cannot be read (" + e + ")");
        }
    }

    private static ConfigEntry parseOverride(String override) {
        int equals = override.indexOf('=');
        if (equals <= 0) {
            throw new ConfigException("--override '" + override + "' is not KEY=VALUE");
        }
        return new ConfigEntry(override.substring(0, equals).strip(), override.substring(equals + 1), "--override");
    }
}
