package dev.seedlog.cli.image;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.SslConfigKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Configures a node in Seedlog's container image in the same way that the startup scripts of {@code apache/kafka}
 * (KIP-975) and {@code bitnami/kafka} configure Kafka. No files are written, so the image can run with a read-only root
 * file system.
 */
public final class ImageEnvironment {

    /** The image sets this variable to {@code /}. */
    private static final String ROOT = "SEEDLOG_IMAGE_ROOT";
    private static final String SECRETS = "/etc/kafka/secrets/";
    private static final String MOUNTED_CONFIG = "/mnt/shared/config/server.properties";
    private static final String INIT_SCRIPTS = "/docker-entrypoint-initdb.d";
    /** In ascending precedence. */
    private static final List<String> CLUSTER_IDS = List.of("CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID", "KAFKA_CLUSTER_ID");
    private static final Map<String, String> KEYS_OF_STORES = Map.of(
            "KAFKA_SSL_KEYSTORE_FILENAME", SslConfigKeys.KEYSTORE_LOCATION.name(),
            "KAFKA_SSL_TRUSTSTORE_FILENAME", SslConfigKeys.TRUSTSTORE_LOCATION.name());
    private static final Map<String, String> KEYS_OF_PASSWORDS = Map.of(
            "KAFKA_SSL_KEY_CREDENTIALS", SslConfigKeys.KEY_PASSWORD.name(),
            "KAFKA_SSL_KEYSTORE_CREDENTIALS", SslConfigKeys.KEYSTORE_PASSWORD.name(),
            "KAFKA_SSL_TRUSTSTORE_CREDENTIALS", SslConfigKeys.TRUSTSTORE_PASSWORD.name());
    /** The start script and Bitnami's classes read these. KRaft is always enabled. */
    private static final List<String> WITHOUT_KEY = List.of("KAFKA_JMX_HOSTNAME", "KAFKA_ENABLE_KRAFT",
            BitnamiVariables.SKIP_FORMAT, BitnamiVariables.CONFIG_DIRECTORY);

    private final Container container;
    private final boolean isBitnami;

    private ImageEnvironment(Container container) {
        this.container = BitnamiVariables.resolve(container);
        this.isBitnami = BitnamiVariables.areUsed(container);
    }

    /**
     * The image in which a process with these variables runs; empty outside of it.
     *
     * @throws ConfigException if a variable of Bitnami's image cannot be honoured
     */
    public static Optional<ImageEnvironment> of(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(ROOT))
                .map(root -> new ImageEnvironment(new Container(Path.of(root), environment)));
    }

    /** The properties file that was mounted at one of the places of the other images. */
    public Optional<Path> mountedConfig() {
        return Optional.of(container.path(MOUNTED_CONFIG)).filter(Files::exists)
                .or(() -> BitnamiVariables.configFile(container, "server.properties"));
    }

    /** The variables that this class does not read itself. Bitnami's spelling of {@code sasl_ssl} is translated. */
    public Map<String, String> otherVariables() {
        Map<String, String> others = new TreeMap<>();
        container.environment().forEach((name, value) -> others.put(
                name.replaceFirst("^(KAFKA_CFG_LISTENER_NAME_\\w*SASL)_(SSL|PLAINTEXT)_", "$1__$2_"), value));
        Stream.of(CLUSTER_IDS, KEYS_OF_STORES.keySet(), KEYS_OF_PASSWORDS.keySet(), WITHOUT_KEY)
                .forEach(names -> names.forEach(others::remove));
        others.keySet().removeIf(BitnamiVariables::isOfSecurity);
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
     * The entries of variables that spell a key, with their values read as in a properties file.
     *
     * @throws ConfigException if an escape is malformed
     */
    public List<ConfigEntry> parseValues(List<ConfigEntry> variables, Consumer<String> warn) {
        return variables.stream().flatMap(variable -> VariableValues.parse(variable, warn).stream()).toList();
    }

    /**
     * The entries to append to the user's entries: defaults, and the cluster id of a formatted volume.
     *
     * @param given the entries of the user, in ascending precedence
     * @throws ConfigException if a variable cannot be honoured, or a variable required in a multi-node cluster is
     *     missing
     */
    public List<ConfigEntry> defaultsFor(List<ConfigEntry> given, Consumer<String> warn) {
        ImageSettings settings = new ImageSettings(given);
        new ClusterVariables(container, settings).check();
        ImageListeners.addTo(settings);
        new ImageVolumes(container, settings, warn).addDefaults(isBitnami);
        new BitnamiTls(container, settings).addDefaults();
        if (isBitnami) {
            new BitnamiUsers(container, settings).addDefaults();
        }
        if (isBitnami && mountedConfig().isEmpty()) {
            addBitnamisReplicas(settings);
        }
        if (Files.exists(container.path(INIT_SCRIPTS))) {
            warn.accept("the scripts in " + INIT_SCRIPTS + " are not run; run them from another container");
        }
        return settings.defaults();
    }

    /**
     * Bitnami's image applies variables to a file with one replica for internal topics, and its set-ups with fewer than
     * three brokers rely on that. The default replication factor also suits those set-ups, and protects larger ones.
     */
    private static void addBitnamisReplicas(ImageSettings settings) {
        for (ConfigKey key : List.of(BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR,
                BrokerConfigKeys.TRANSACTION_STATE_LOG_REPLICATION_FACTOR)) {
            settings.addDefault(new ConfigEntry(key.name(), "-1", "the default for Bitnami's variables"));
        }
    }
}
