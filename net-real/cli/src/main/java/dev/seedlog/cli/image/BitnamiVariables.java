package dev.seedlog.cli.image;

import dev.seedlog.base.config.ConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects a container that was configured for the {@code bitnami/kafka} image, and resolves that image's environment
 * variable aliases and file-based values.
 */
final class BitnamiVariables {

    static final String SKIP_FORMAT = "KAFKA_SKIP_KRAFT_STORAGE_INIT";
    static final String CONFIG_DIRECTORY = "KAFKA_MOUNTED_CONF_DIR";

    private static final String PREFIX = "KAFKA_CFG_";
    private static final String BOOTSTRAP_SERVERS = PREFIX + "CONTROLLER_QUORUM_BOOTSTRAP_SERVERS";
    /** The variables that no other image reads, apart from those for security. */
    private static final Pattern OWN = Pattern.compile("ALLOW_PLAINTEXT_LISTENER|BITNAMI_DEBUG|KAFKA_(CFG_.*|KRAFT_.*"
            + "|ENABLE_KRAFT|INITIAL_CONTROLLERS|SKIP_KRAFT_STORAGE_INIT|MOUNTED_CONF_DIR|BROKER_(USER|PASSWORD))");
    /** The variables that can be in a file, apart from those for security. */
    private static final List<String> IN_FILES = List.of(CONFIG_DIRECTORY, SKIP_FORMAT, BOOTSTRAP_SERVERS,
            "KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID", "KAFKA_INITIAL_CONTROLLERS",
            PREFIX + "SASL_ENABLED_MECHANISMS");
    private static final Map<String, String> FORMER_NAMES = Map.of(
            "KAFKA_LOGS_DIRS", PREFIX + "LOG_DIRS",
            "KAFKA_SEGMENT_BYTES", PREFIX + "LOG_SEGMENT_BYTES",
            "KAFKA_MAX_MESSAGE_BYTES", PREFIX + "MESSAGE_MAX_BYTES",
            "KAFKA_BROKER_USER", "KAFKA_CLIENT_USERS",
            "KAFKA_BROKER_PASSWORD", "KAFKA_CLIENT_PASSWORDS");
    /** The variables that prevail over their long names. */
    private static final Pattern SHORT_NAMES = Pattern.compile("KAFKA_((ADVERTISED_)?LISTENERS|(BROKER|NODE)_ID"
            + "|PROCESS_ROLES|CONTROLLER_QUORUM_BOOTSTRAP_SERVERS|INTER_BROKER_LISTENER_NAME"
            + "|LISTENER_SECURITY_PROTOCOL_MAP|SSL_ENDPOINT_IDENTIFICATION_ALGORITHM|MESSAGE_MAX_BYTES"
            + "|(DEFAULT|OFFSETS_TOPIC|TRANSACTION_STATE_LOG)_REPLICATION_FACTOR|TRANSACTION_STATE_LOG_MIN_ISR"
            + "|(DELETE_TOPIC|AUTO_CREATE_TOPICS)_ENABLE|SOCKET_((RECEIVE|SEND)_BUFFER|REQUEST_MAX)_BYTES"
            + "|LOG_(DIRS|FLUSH_INTERVAL_(MESSAGES|MS)|RETENTION_(BYTES|HOURS)|SEGMENT_BYTES)"
            + "|NUM_(PARTITIONS|(IO|NETWORK)_THREADS|RECOVERY_THREADS_PER_DATA_DIR))");
    private static final Pattern COMMANDS = Pattern.compile("(KAFKA_)?(BROKER_ID|NODE_ID|INITIAL_CONTROLLERS"
            + "|CONTROLLER_QUORUM_(VOTERS|BOOTSTRAP_SERVERS))_COMMAND");
    /** These options can name a JAAS file or a security policy, and the JVM runs already. */
    private static final List<String> JVM_OPTIONS = List.of("KAFKA_OPTS", "JAVA_TOOL_OPTIONS");
    private static final String FILE = "_FILE";

    private BitnamiVariables() {
    }

    /** Whether a container has a variable or a volume that only Bitnami's image knows. */
    static boolean areUsed(Container container) {
        return container.environment().keySet().stream()
                .anyMatch(name -> OWN.matcher(name).matches() || isOfSecurity(name) || isOfSecurity(withoutFile(name)))
                || container.mountPoints().stream().anyMatch(path -> path.matches("(/opt)?/bitnami(/.*)?"));
    }

    /**
     * The container with one name for each variable, and with the values of those that are in files.
     *
     * @throws ConfigException if a file cannot be read, or a variable cannot be honoured
     */
    static Container resolve(Container container) {
        Map<String, String> variables = new TreeMap<>(container.environment());
        for (String name : List.copyOf(variables.keySet())) {
            container.variable(name).ifPresent(value -> requireSupported(name));
            String plain = withoutFile(name);
            if (!plain.equals(name) && (IN_FILES.contains(plain) || isOfSecurity(plain))) {
                variables.remove(name);
                container.variable(name).ifPresent(
                        file -> variables.put(plain, Container.read(Path.of(file), Container.sourceOf(name))));
            }
        }
        if (areUsed(container)) {
            resolveAliases(variables);
        }
        return new Container(container.root(), variables);
    }

    private static void resolveAliases(Map<String, String> variables) {
        FORMER_NAMES.forEach((former, name) -> Optional.ofNullable(variables.remove(former))
                .ifPresent(value -> variables.put(name, value)));
        List.copyOf(variables.keySet()).stream().filter(SHORT_NAMES.asMatchPredicate())
                .forEach(name -> variables.remove(name.replaceFirst("KAFKA_", PREFIX)));
        // This value is the image's default, and formats a sole voter.
        variables.remove(BOOTSTRAP_SERVERS, "localhost:9093");
    }

    private static void requireSupported(String name) {
        if (COMMANDS.matcher(name).matches()) {
            throw new ConfigException(name + " is not run, and the node must not start without its result. Set "
                    + name.replaceFirst("^(KAFKA_)?(.*)_COMMAND", "KAFKA_$2") + " instead");
        }
        if (name.endsWith(FILE) && JVM_OPTIONS.contains(withoutFile(name))) {
            throw new ConfigException(name + " is not read, and its options may concern security. Set "
                    + withoutFile(name) + " instead");
        }
    }

    private static String withoutFile(String name) {
        return name.endsWith(FILE) ? name.substring(0, name.length() - FILE.length()) : name;
    }

    /** Whether a variable has certificates, users or passwords. */
    static boolean isOfSecurity(String name) {
        return BitnamiTls.reads(name) || BitnamiUsers.reads(name);
    }

    /** Whether a variable has one of the image's spellings of true. */
    static boolean isTrue(Container container, String name) {
        return container.variable(name).filter(value -> value.toLowerCase(Locale.ROOT).matches("1|yes|true"))
                .isPresent();
    }

    /** The file with this name in one of the image's directories for configurations. */
    static Optional<Path> configFile(Container container, String name) {
        Path mounted = container.variable(CONFIG_DIRECTORY).map(Path::of)
                .orElseGet(() -> container.path("/bitnami/kafka/config"));
        return Stream.of(mounted, container.path("/opt/bitnami/kafka/config"))
                .map(directory -> directory.resolve(name)).filter(Files::exists).findFirst();
    }
}
