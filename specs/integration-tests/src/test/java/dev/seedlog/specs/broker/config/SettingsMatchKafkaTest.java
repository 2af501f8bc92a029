package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigType;
import dev.seedlog.base.config.ListenerConfig;
import dev.seedlog.base.config.PropertiesParser;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import scala.jdk.javaapi.CollectionConverters;

/** Seedlog accepts the configurations that Kafka's own classes accept, with the same meaning, and rejects others. */
class SettingsMatchKafkaTest {

    private static final Path SETUPS = Path.of("src/test/resources/setups");
    private static final String COMBINED = "node.id=1 process.roles=broker,controller log.dirs=/data"
            + " listeners=PLAINTEXT://a:9092,CONTROLLER://a:9093 controller.listener.names=CONTROLLER"
            + " controller.quorum.voters=1@a:9093 controller.quorum.bootstrap.servers=a:9093 ";

    @Test
    void eachKeyWithAnEmptyValue() {
        // Kafka loads the class of a selector only when it starts, and fails then.
        assertEquals(Set.of("replica.selector.class"), differences(key -> "").keySet());
    }

    @Test
    void eachKeyWithKafkasDefaultWrittenOut() {
        assertEquals(Map.of(), differences(key -> key.hasDefault() ? textOf(key.defaultValue) : null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"BOOLEAN;_TRUE_", "BOOLEAN;fal_e", "INT;_1", "SHORT;1_", "LONG;-_",
        "DOUBLE;_1_", "STRING;_a_", "LIST;_a_,_b_"})
    void eachCharacterIsParsedAsByKafka(ConfigType type, String template) {
        for (char character = 0; character <= '\u3000'; character++) {
            // Kafka rejects empty list items only after parsing.
            String text = template.replace('_', character == ',' ? ' ' : character);
            assertEquals(parsedOrNull(() -> ConfigDef.parseType("key", text, ConfigDef.Type.valueOf(type.name()))),
                    parsedOrNull(() -> type.parse(text)), "character " + (int) character);
        }
    }

    private static Object parsedOrNull(Supplier<Object> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException | org.apache.kafka.common.config.ConfigException e) {
            return null;
        }
    }

    @Test
    void eachListWithItsItemsTwice() {
        assertEquals(Map.of(), differences(key -> {
            String items = settings(COMBINED).getOrDefault(key.name, key.hasDefault() ? textOf(key.defaultValue) : "");
            return key.type != ConfigDef.Type.LIST || items == null || items.isEmpty() ? null : items + "," + items;
        }));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "listeners=PLAINTEXT://:9092,CONTROLLER://0.0.0.0:9093",
        "listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://:9093 advertised.listeners=PLAINTEXT://b:1",
        "listeners=PLAINTEXT://::1:9092,CONTROLLER://[::1]:9093 controller.quorum.voters=1@::1:9093",
        "controller.quorum.voters=1@CONTROLLER://a:9093",
        "controller.quorum.voters= controller.quorum.bootstrap.servers=CONTROLLER://a:9093,b:9093"
                + " listeners=PLAINTEXT://:9092,CONTROLLER://0.0.0.0:9093",
        "process.roles=controller listeners=CONTROLLER://:9093 advertised.listeners=PLAINTEXT://a:9092",
        "process.roles=broker node.id=2 listeners=PLAINTEXT://:1 advertised.listeners=PLAINTEXT://b:1,CONTROLLER://b:2",
        "max.connections.per.ip=0 max.connections.per.ip.overrides=a:1,",
        "group.min.session.timeout.ms=2000000 allow.everyone.if.no.acl.found= super.users=",
        "sasl.login.refresh.buffer.seconds=120 sasl.oauthbearer.scope.claim.name=scp"
                + " sasl.oauthbearer.assertion.claim.aud=x",
        "listener.name.removed.ssl.keystore.location=x listener.name.plaintext.gssapi.sasl.jaas.config=x",
        "ssl.engine.factory.class=org.apache.kafka.common.security.ssl.DefaultSslEngineFactory"
                + " sasl.login.class=org.apache.kafka.common.security.authenticator.DefaultLogin",
    })
    void bothAccept(String changes) {
        assertBothAccept(settings(COMBINED + changes));
    }

    @ParameterizedTest
    @ValueSource(strings = {"replica.lag.time.max.ms=400", "connections.max.idle.ms=50", "max.connections.per.ip=0",
        "log.flush.interval.ms=-1", "log.flush.scheduler.interval.ms=-1", "log.cleaner.dedupe.buffer.size=0",
        "group.coordinator.rebalance.protocols=consumer", "advertised.listeners=PLAINTEXT://${HOST}:9092",
        "listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://a:9093", "log.dirs=/a,,/b",
        "advertised.listeners=PLAINTEXT://a:9092,CONTROLLER://0.0.0.0:9093"})
    void bothReject(String changes) {
        Map<String, String> settings = settings(COMBINED + changes);
        assertNull(kafka(settings));
        assertNull(seedlog(settings, new ArrayList<>()));
    }

    static List<Path> setUps() throws IOException {
        try (Stream<Path> files = Files.list(SETUPS)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("setUps")
    void bothAcceptSetUpsAsPeopleWriteThem(Path file) throws IOException {
        Map<String, String> settings = new TreeMap<>();
        PropertiesParser.parse(Files.readString(file), "").forEach(entry -> settings.put(entry.name(), entry.value()));
        assertBothAccept(settings);
    }

    private static void assertBothAccept(Map<String, String> settings) {
        KafkaConfig kafka = KafkaConfig.fromProps(properties(settings), false);
        List<String> problems = new ArrayList<>();
        NodeConfig node = seedlog(settings, problems);
        assertNotNull(node, problems::toString);
        Map<String, String> expected = new TreeMap<>();
        CollectionConverters.asJava(kafka.effectiveAdvertisedControllerListeners())
                .forEach(endpoint -> expected.put(endpoint.listener(), textOf(endpoint)));
        if (node.has(ProcessRole.BROKER)) {
            CollectionConverters.asJava(kafka.effectiveAdvertisedBrokerListeners())
                    .forEach(endpoint -> expected.put(endpoint.listener(), textOf(endpoint)));
            assertEquals(kafka.interBrokerListenerName().value(), node.interBrokerListenerName().orElseThrow());
        }
        // Kafka lists a controller listener of a broker, but does not use it.
        expected.keySet().retainAll(node.listeners().stream().map(ListenerConfig::name).toList());
        Map<String, String> advertised = new TreeMap<>();
        node.listeners().stream().filter(listener -> listener.advertised() != null)
                .forEach(
                        listener -> advertised.put(listener.name(), listener.protocol() + " " + listener.advertised()));
        assertEquals(expected, advertised);
        assertEquals(kafka.logDirs(), node.logDirs());
        assertEquals(kafka.metadataLogDir(), node.metadataLogDir());
    }

    /**
     * Sets each key in turn.
     *
     * @param valueOf returns the value of a key, or null to leave the key out
     * @return the keys that only one of both accepts, or to which they give different values
     */
    private static Map<String, String> differences(Function<ConfigDef.ConfigKey, String> valueOf) {
        Map<String, String> differences = new TreeMap<>();
        for (ConfigDef.ConfigKey key : KafkaConfig.configDef().configKeys().values()) {
            String value = valueOf.apply(key);
            if (value == null) {
                continue;
            }
            Map<String, String> settings = settings(COMBINED);
            settings.put(key.name, value);
            List<String> problems = new ArrayList<>();
            KafkaConfig kafka = kafka(settings);
            NodeConfig node = seedlog(settings, problems);
            ConfigKey ours = ConfigDefinition.BROKER.key(key.name);
            String expected = kafka == null ? "rejected" : textOf(kafka.get(key.name));
            String actual = node == null ? "rejected" : textOf(node.config().value(ours));
            if (!Objects.equals(expected, actual)) {
                differences.put(key.name, expected + " in Kafka, " + actual + " here " + problems);
            }
        }
        return differences;
    }

    /** Parses settings that are separated by blanks. */
    private static Map<String, String> settings(String text) {
        Map<String, String> settings = new TreeMap<>();
        Stream.of(text.split(" ")).map(each -> each.split("=", 2)).forEach(each -> settings.put(each[0], each[1]));
        return settings;
    }

    private static Properties properties(Map<String, String> settings) {
        Properties properties = new Properties();
        properties.putAll(settings);
        return properties;
    }

    /** Kafka's configuration; null if it is rejected. */
    private static KafkaConfig kafka(Map<String, String> settings) {
        try {
            KafkaConfig config = KafkaConfig.fromProps(properties(settings), false);
            // The log manager validates the defaults of topics in this way when it starts.
            new LogConfig(config.extractLogConfigMap());
            return config;
        } catch (org.apache.kafka.common.config.ConfigException | IllegalArgumentException e) {
            return null;
        }
    }

    /** Seedlog's configuration; null if it is rejected. */
    private static NodeConfig seedlog(Map<String, String> settings, List<String> problems) {
        try {
            return NodeConfig.of(Config.of(settings.entrySet().stream()
                    .map(each -> new ConfigEntry(each.getKey(), each.getValue(), "test")).toList()));
        } catch (ConfigException e) {
            problems.addAll(e.problems());
            return null;
        }
    }

    private static String textOf(Object value) {
        if (value instanceof List<?> items) {
            return String.join(",", items.stream().map(String::valueOf).distinct().toList());
        }
        if (value instanceof Endpoint at) {
            return at.securityProtocol() + " " + new HostPort(at.host() == null ? "" : at.host(), at.port());
        }
        if (value instanceof Password password) {
            return password.value();
        }
        return value instanceof Class<?> type ? type.getName() : Objects.toString(value, null);
    }
}
