package dev.seedlog.cli.client;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.security.ClientSecurity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Command line options for the cluster address and authentication. */
public final class ConnectionOptions {

    private static final String SERVERS_VARIABLE = "SEEDLOG_BOOTSTRAP_SERVER";
    private static final String FILE_VARIABLE = "SEEDLOG_COMMAND_CONFIG";
    private static final String SERVERS_KEY = "bootstrap.servers";
    private static final String DEFAULT_SERVER = "localhost:9092";
    private static final Pattern USED_KEYS =
            Pattern.compile("bootstrap\\.servers|client\\.id|security\\.protocol|(sasl|ssl)\\..+");
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    @Option(names = {"-b", "--bootstrap-server", "--brokers"}, order = ClientCommand.COMMON_OPTIONS + 1,
            paramLabel = "HOST:PORT",
            description = "Brokers to connect to, separated by commas. Default: " + SERVERS_KEY + " of the client's"
                    + " properties, else " + SERVERS_VARIABLE + ", else " + DEFAULT_SERVER + ".")
    private @Nullable String servers;

    @Option(names = "--command-config", order = ClientCommand.COMMON_OPTIONS + 2, paramLabel = "FILE",
            description = "Kafka's client properties, for TLS and SASL. Default: " + FILE_VARIABLE + ".")
    private @Nullable Path file;

    @Option(names = {"-X", "--command-property"}, order = ClientCommand.COMMON_OPTIONS + 3, paramLabel = "KEY=VALUE",
            description = "A client property that overrides the file; repeatable.")
    private Map<String, String> overrides = new LinkedHashMap<>();

    @Option(names = "--timeout", order = ClientCommand.COMMON_OPTIONS + 4, paramLabel = "DURATION",
            converter = Times.DurationConverter.class, description = "The request timeout, including retries. Default:"
                    + " 30s. If set explicitly, the command also waits that long for a broker to start.")
    private @Nullable Duration timeout;

    /** No options yet. */
    public ConnectionOptions() {
    }

    /** Whether the command line names a cluster or its client's properties. */
    public boolean isGiven() {
        return servers != null || file != null || !overrides.isEmpty();
    }

    /**
     * The addresses to which a session would connect first.
     *
     * @throws CommandFailure if the options are invalid
     */
    public List<HostPort> bootstrapServers(Map<String, String> environment) {
        return resolve(environment).bootstrap();
    }

    /**
     * Combines the options, the client's properties and the environment.
     *
     * @throws CommandFailure if they are invalid
     */
    ConnectionSettings resolve(Map<String, String> environment) {
        if (timeout != null && timeout.isZero()) {
            throw CommandFailure.usage("--timeout must be more than 0");
        }
        try {
            Map<String, ConfigEntry> properties = properties(environment);
            ConfigEntry clientId = properties.get("client.id");
            List<HostPort> bootstrap = bootstrap(properties, environment);
            return new ConnectionSettings(bootstrap,
                    clientId == null ? "seedlog" : clientId.value(), ClientSecurity.of(properties),
                    timeout == null ? DEFAULT_TIMEOUT : timeout, timeout != null, shared(properties, bootstrap));
        } catch (ConfigException e) {
            throw new CommandFailure(CommandFailure.Kind.USAGE, e.problems());
        }
    }

    private static Map<String, String> shared(Map<String, ConfigEntry> properties, List<HostPort> bootstrap) {
        Map<String, String> shared = new LinkedHashMap<>();
        shared.put(SERVERS_KEY, String.join(",", bootstrap.stream().map(HostPort::toString).toList()));
        properties.forEach((key, entry) -> {
            if (key.equals("security.protocol") || (key.startsWith("ssl.") && !key.startsWith("ssl.key"))) {
                shared.put(key, entry.value());
            }
        });
        return shared;
    }

    private Map<String, ConfigEntry> properties(Map<String, String> environment) {
        String named = file != null ? file.toString() : environment.getOrDefault(FILE_VARIABLE, "");
        Map<String, ConfigEntry> properties =
                named.isEmpty() ? new LinkedHashMap<>() : ClientProperties.read(Path.of(named), environment);
        overrides.forEach((key, value) -> {
            // A file is shared with other clients, but a key on the command line is meant for this one.
            if (!USED_KEYS.matcher(key).matches()) {
                throw new ConfigException("-X " + key + " would have no effect; the keys are " + SERVERS_KEY
                        + ", client.id, security.protocol, sasl.* and ssl.*");
            }
            properties.put(key, new ConfigEntry(key, value, "-X"));
        });
        return properties;
    }

    private List<HostPort> bootstrap(Map<String, ConfigEntry> properties, Map<String, String> environment) {
        String variable = environment.getOrDefault(SERVERS_VARIABLE, "");
        ConfigEntry fallback =
                new ConfigEntry(SERVERS_KEY, variable.isBlank() ? DEFAULT_SERVER : variable, SERVERS_VARIABLE);
        ConfigEntry list = servers != null ? new ConfigEntry(SERVERS_KEY, servers, "--bootstrap-server")
                : properties.getOrDefault(SERVERS_KEY, fallback);
        try {
            // Kafka's clients ignore a listener name in front of an address.
            return Arrays.stream(list.value().strip().split("\\s*,\\s*", -1))
                    .map(address -> HostPort.parse(address.replaceFirst("^[\\w-]+://", ""))).distinct().toList();
        } catch (IllegalArgumentException e) {
            throw new ConfigException(list.source() + ": " + e.getMessage());
        }
    }
}
