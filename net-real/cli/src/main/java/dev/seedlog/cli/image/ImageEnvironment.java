package dev.seedlog.cli.image;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.SslConfigKeys;
import dev.seedlog.base.config.StandaloneDefaults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Configures a node in Seedlog's image as the scripts of {@code apache/kafka} (KIP-975) and {@code bitnami/kafka}
 * configure Kafka. It writes no file, so the image runs with a read-only root.
 */
public final class ImageEnvironment {

    /** The image sets this variable to {@code /}. */
    private static final String ROOT = "SEEDLOG_IMAGE_ROOT";
    private static final String SECRETS = "/etc/kafka/secrets/";
    private static final List<String> MOUNTED_CONFIGS = List.of("/mnt/shared/config/server.properties",
            "/bitnami/kafka/config/server.properties", "/opt/bitnami/kafka/config/server.properties");
    /** In ascending precedence. */
    private static final List<String> CLUSTER_IDS = List.of("CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID", "KAFKA_CLUSTER_ID");
    private static final Map<String, String> KEYS_OF_STORES = Map.of(
            "KAFKA_SSL_KEYSTORE_FILENAME", SslConfigKeys.KEYSTORE_LOCATION.name(),
            "KAFKA_SSL_TRUSTSTORE_FILENAME", SslConfigKeys.TRUSTSTORE_LOCATION.name());
    private static final Map<String, String> KEYS_OF_PASSWORDS = Map.of(
            "KAFKA_SSL_KEY_CREDENTIALS", SslConfigKeys.KEY_PASSWORD.name(),
            "KAFKA_SSL_KEYSTORE_CREDENTIALS", SslConfigKeys.KEYSTORE_PASSWORD.name(),
            "KAFKA_SSL_TRUSTSTORE_CREDENTIALS", SslConfigKeys.TRUSTSTORE_PASSWORD.name());
    private static final List<String> BITNAMI_QUORUMS =
            List.of("KAFKA_CFG_CONTROLLER_QUORUM_VOTERS", "KAFKA_CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS");
    /** The start script reads the first. The second says what is always so. */
    private static final List<String> WITHOUT_KEY = List.of("KAFKA_JMX_HOSTNAME", "KAFKA_ENABLE_KRAFT");

    private final Container container;

    private ImageEnvironment(Container container) {
        this.container = container;
    }

    /** The image in which a process with these variables runs; empty outside of it. */
    public static Optional<ImageEnvironment> of(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(ROOT))
                .map(root -> new ImageEnvironment(new Container(Path.of(root), environment)));
    }

    /** The properties file that was mounted at one of the places of the other images. */
    public Optional<Path> mountedConfig() {
        return MOUNTED_CONFIGS.stream().map(container::path).filter(Files::exists).findFirst();
    }

    /** The variables that this class does not read itself. Bitnami's spelling of {@code sasl_ssl} is translated. */
    public Map<String, String> otherVariables() {
        Map<String, String> others = new TreeMap<>();
        container.environment().forEach((name, value) -> others.put(
                name.replaceFirst("^(KAFKA_CFG_LISTENER_NAME_\\w*SASL)_(SSL|PLAINTEXT)_", "$1__$2_"), value));
        Stream.of(CLUSTER_IDS, KEYS_OF_STORES.keySet(), KEYS_OF_PASSWORDS.keySet(), WITHOUT_KEY)
                .forEach(names -> names.forEach(others::remove));
        others.keySet().removeIf(BitnamiSecurity::reads);
        return others;
    }

    /**
     * The entries of the variables that spell no key: the cluster id, and the files in {@code /etc/kafka/secrets}.
     *
     * @throws ConfigException if a file with a password cannot be read
     */
    public List<ConfigEntry> entries() {
        List<ConfigEntry> entries = new ArrayList<>();
        CLUSTER_IDS.forEach(
                name -> container.entry(BrokerConfigKeys.SEEDLOG_CLUSTER_ID.name(), name).ifPresent(entries::add));
        KEYS_OF_STORES.forEach((name, key) -> container.entry(key, name)
                .ifPresent(file -> entries.add(new ConfigEntry(key, secret(file).toString(), file.source()))));
        KEYS_OF_PASSWORDS.forEach((name, key) -> container.entry(key, name).ifPresent(
                file -> entries.add(new ConfigEntry(key, Container.read(secret(file), file.source()), file.source()))));
        return entries;
    }

    private Path secret(ConfigEntry fileName) {
        return container.path(SECRETS + fileName.value());
    }

    /**
     * The entries for keys that the user has not set.
     *
     * @param given the entries of the user, in ascending precedence
     * @throws ConfigException if a variable of Bitnami's image cannot be honoured
     */
    public List<ConfigEntry> defaultsFor(List<ConfigEntry> given) {
        ImageSettings settings = new ImageSettings(given);
        ImageListeners.addTo(settings);
        new ImageVolumes(container, settings).addDefaults();
        new BitnamiSecurity(container, settings).addDefaults();
        if (isBitnamisSoleVoter(settings)) {
            StandaloneDefaults.ofSingleNode().forEach(settings::addDefault);
        }
        return settings.defaults();
    }

    /**
     * Bitnami's image applies variables to a file with one replica for internal topics, and its set-ups of one node
     * rely on that. {@code apache/kafka} drops its file if a variable is set.
     */
    private boolean isBitnamisSoleVoter(ImageSettings settings) {
        return mountedConfig().isEmpty() && settings.list(BrokerConfigKeys.PROCESS_ROLES).size() != 1
                && BITNAMI_QUORUMS.stream().flatMap(name -> container.variable(name).stream())
                        .anyMatch(quorum -> !quorum.contains(","));
    }
}
