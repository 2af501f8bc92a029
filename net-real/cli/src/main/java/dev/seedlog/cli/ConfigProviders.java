package dev.seedlog.cli;

import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.PropertiesParser;
import dev.seedlog.real.plugin.PluginModule;
import dev.seedlog.real.plugin.PluginSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Resolves secret references in configuration values, such as {@code ${file:/run/secrets/tls.properties:password}},
 * using the providers listed in {@code config.providers} (KIP-297). Kafka's three built-in providers are available
 * under their Kafka class names. Any other class is loaded as a plugin.
 */
public final class ConfigProviders {

    private static final String PROVIDERS = "config.providers";
    private static final String PARAMETER = ".param.";
    private static final String ALLOWED_PATHS = "allowed.paths";
    private static final String ALLOWED_VARIABLES = "allowlist.pattern";
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^}:]*):(?:([^}:]*):)?([^}]*)}");

    private final Map<String, String> settings = new LinkedHashMap<>();
    private final List<String> providers = new ArrayList<>();
    private final Map<String, ConfigEntry> effective = new LinkedHashMap<>();
    private final Map<String, Provider> created = new LinkedHashMap<>();
    private final Map<String, String> environment;

    private ConfigProviders(List<ConfigEntry> entries, Map<String, String> environment) {
        this.environment = environment;
        for (ConfigEntry entry : entries) {
            effective.put(entry.name(), entry);
            if (entry.name().startsWith(PROVIDERS)) {
                settings.put(entry.name(), entry.value().strip());
            }
        }
        for (String name : settings.getOrDefault(PROVIDERS, "").split(",")) {
            if (!name.isBlank()) {
                providers.add(name.strip());
            }
        }
    }

    /**
     * Replaces the references in the values that are in effect. A provider only has to exist if such a value uses it.
     *
     * @return the entries without those of the providers
     * @throws ConfigException if a provider is unknown or has no such value
     */
    public static List<ConfigEntry> resolve(List<ConfigEntry> entries, Map<String, String> environment) {
        ConfigProviders all = new ConfigProviders(entries, environment);
        if (all.providers.isEmpty()) {
            return entries;
        }
        List<ConfigEntry> resolved = new ArrayList<>();
        for (ConfigEntry entry : all.effective.values()) {
            if (!entry.name().startsWith(PROVIDERS + ".")) {
                resolved.add(new ConfigEntry(entry.name(), all.resolve(entry), entry.source()));
            }
        }
        return resolved;
    }

    private Provider providerOf(String name) {
        String key = PROVIDERS + "." + name + ".class";
        String className = settings.getOrDefault(key, "");
        return switch (className.replace("org.apache.kafka.common.config.provider.", "")) {
            case "FileConfigProvider" -> (path, value) -> fromFile(name, path, value);
            case "DirectoryConfigProvider" -> (path, value) -> read(name, pathOf(path).resolve(value));
            case "EnvVarConfigProvider" -> (path, value) -> fromEnvironment(name, value);
            case "" -> throw new ConfigException("Missing required configuration " + key + ": set it to a plugin class,"
                    + " or to FileConfigProvider, DirectoryConfigProvider or EnvVarConfigProvider in the package"
                    + " org.apache.kafka.common.config.provider");
            default -> fromPlugin(name, className);
        };
    }

    /** Reads all keys of a path in one call, because a provider may generate a user name and password together. */
    private Provider fromPlugin(String name, String className) {
        Map<String, Set<String>> keysByPath = new LinkedHashMap<>();
        effective.values().stream().filter(entry -> !entry.name().startsWith(PROVIDERS + "."))
                .flatMap(entry -> REFERENCE.matcher(entry.value()).results())
                .filter(reference -> reference.group(1).equals(name))
                .forEach(reference -> keysByPath
                        .computeIfAbsent(Objects.requireNonNullElse(reference.group(2), ""), path -> new TreeSet<>())
                        .add(reference.group(3)));
        String prefix = PROVIDERS + "." + name + PARAMETER;
        Map<String, String> parameters = new LinkedHashMap<>();
        settings.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                parameters.put(key.substring(prefix.length()), value);
            }
        });
        PluginSecrets secrets = new PluginSecrets();
        parameters.forEach(secrets::add);
        Map<String, Map<String, String>> values =
                PluginModule.start("config provider '" + name + "' (" + className + ")",
                        secrets, adapter -> adapter.readConfigs(className, parameters, keysByPath));
        return (path, key) -> found(values.getOrDefault(path, Map.of()).get(key), "the provider has no such value");
    }

    private String resolve(ConfigEntry entry) {
        Matcher reference = REFERENCE.matcher(entry.value());
        StringBuilder resolved = new StringBuilder();
        while (reference.find()) {
            String value = reference.group();
            if (providers.contains(reference.group(1))) {
                Provider provider = created.computeIfAbsent(reference.group(1), this::providerOf);
                try {
                    value = provider.get(reference.group(2) == null ? "" : reference.group(2), reference.group(3));
                } catch (IOException e) {
                    throw new ConfigException(entry.source() + ": Cannot resolve " + reference.group()
                            + " for configuration " + entry.name() + ": " + e.getMessage());
                }
            }
            reference.appendReplacement(resolved, Matcher.quoteReplacement(value));
        }
        return reference.appendTail(resolved).toString();
    }

    private String fromFile(String name, String file, String key) throws IOException {
        String value = null;
        for (ConfigEntry entry : PropertiesParser.parse(read(name, pathOf(file)), file)) {
            value = entry.name().equals(key) ? entry.value() : value;
        }
        return found(value, "the file has no entry '" + key + "'");
    }

    private static Path pathOf(String text) throws IOException {
        if (text.isEmpty()) {
            throw new IOException("it has no path; write ${PROVIDER:PATH:KEY}");
        }
        return Path.of(text);
    }

    private String read(String name, Path file) throws IOException {
        String allowed = parameter(name, ALLOWED_PATHS);
        Path wanted = file.toAbsolutePath().normalize();
        boolean inside = allowed.isEmpty();
        for (String path : allowed.split(",")) {
            inside |= !path.isBlank() && wanted.startsWith(Path.of(path.strip()).toAbsolutePath().normalize());
        }
        if (!inside) {
            throw new IOException(wanted + " is not within " + ALLOWED_PATHS + "=" + allowed);
        }
        if (!Files.isRegularFile(wanted)) {
            throw new IOException("there is no file " + wanted);
        }
        return Files.readString(wanted);
    }

    private String fromEnvironment(String name, String variable) throws IOException {
        String allowed = parameter(name, ALLOWED_VARIABLES);
        if (!allowed.isEmpty() && !variable.matches(allowed)) {
            throw new IOException("the variable does not match " + ALLOWED_VARIABLES + "=" + allowed);
        }
        return found(environment.get(variable), "the environment variable is not set");
    }

    private String parameter(String provider, String key) {
        return settings.getOrDefault(PROVIDERS + "." + provider + PARAMETER + key, "");
    }

    private static String found(@Nullable String value, String problem) throws IOException {
        if (value == null) {
            throw new IOException(problem);
        }
        return value;
    }

    /** Finds a value by its path and name. */
    @FunctionalInterface
    private interface Provider {
        String get(String path, String key) throws IOException;
    }
}
