package dev.seedlog.base.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.node.EnvironmentEntries;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class ConfigTest {

    @Test
    void returnsDefaultsOfUnsetKeys() {
        Config config = Config.of(List.of());
        assertEquals(1, config.getInt(BrokerConfigKeys.NUM_PARTITIONS));
        assertEquals(1_073_741_824, config.getInt(BrokerConfigKeys.LOG_SEGMENT_BYTES));
        assertEquals(Long.MAX_VALUE, config.getLong(BrokerConfigKeys.LOG_FLUSH_INTERVAL_MESSAGES));
        assertFalse(config.getBoolean(BrokerConfigKeys.SEEDLOG_FSYNC_ACKS));
        assertEquals(List.of("PLAINTEXT://:9092"), config.getList(BrokerConfigKeys.LISTENERS));
        assertFalse(config.isSet(BrokerConfigKeys.LISTENERS));
    }

    @Test
    void theLastEntryOfAKeyPrevails() {
        Config config = Config.of(List.of(entry("num.partitions", "no number"), entry("num.partitions", " 7 ")));
        assertEquals(7, config.getInt(BrokerConfigKeys.NUM_PARTITIONS));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "num.partitions; 0; an int of at least 1",
        "num.partitions; many; an int of at least 1",
        "num.partitions; 99999999999; an int of at least 1",
        "auto.create.topics.enable; yes; true or false",
        "compression.type; brotli; one of uncompressed, zstd, lz4, snappy, gzip, producer",
        "compression.gzip.level; 0; an int -1 or from 1 to 9",
        "log.cleaner.io.buffer.load.factor; NaN; a number",
        "log.retention.ms; 0; a long of at most -1 or of at least 1",
        "log.roll.ms; 0; a long of at least 1",
        "log.roll.jitter.ms; -1; a long of at least 0",
        "process.roles; ''; a list without empty items, not empty, of broker, controller",
        "principal.builder.class; ''; the name of a class",
        "listeners; 'PLAINTEXT://:1,'; a list without empty items, not empty",
    })
    void aBadValueIsRejectedWithKeyValueRangeAndSource(String name, String value, String range) {
        ConfigException rejected = assertThrows(ConfigException.class, () -> Config.of(List.of(entry(name, value))));
        assertEquals(List.of("here:1: Invalid value '" + value + "' for configuration " + name + ": it must be "
                + range), rejected.problems());
    }

    @Test
    void reportsAllInvalidValuesTogether() {
        ConfigException rejected = assertThrows(ConfigException.class,
                () -> Config.of(List.of(entry("num.partitions", "0"), entry("node.id", "-3"))));
        assertEquals(2, rejected.problems().size());
    }

    @Test
    void hidesPasswords() {
        ConfigKey key = ConfigDefinition.BROKER.key("ssl.key.password");
        assertEquals("secret", Config.of(List.of(entry("ssl.key.password", "secret\n"))).getString(key),
                "a password from a file ends with a newline");
        assertEquals(ConfigType.PASSWORD, key.type());
    }

    @Test
    void unknownAndIneffectiveKeysAreWarnedOf() {
        Config config = Config.of(List.of(entry("num.partitons", "3"), entry("num.io.threads", "9"),
                entry("listener.name.internal.num.partitions", "2"), entry("num.partitions", "3")));
        assertEquals(2, config.warnings().size());
        assertEquals("unknown configuration is ignored: num.partitons (here:1; did you mean 'num.partitions'?)",
                config.warnings().get(0));
        assertTrue(config.warnings().get(1).contains("num.io.threads (here:1)"), config.warnings().get(1));
        assertTrue(config.warnings().get(1).contains("listener.name.internal"), config.warnings().get(1));
    }

    @Test
    void defaultsOfKeysThatAreNotImplementedAreSilent() {
        assertEquals(List.of(), Config.of(List.of(entry("num.io.threads", "8"),
                entry("sasl.login.refresh.window.factor", "0.80"))).warnings());
    }

    @Test
    void aListenerAndItsMechanismsOverrideKeys() {
        Config config = Config.of(List.of(entry("ssl.client.auth", "required"), entry("sasl.jaas.config", "all"),
                entry("listener.name.inside.ssl.client.auth", "none"),
                entry("listener.name.inside.sasl.jaas.config", "inside"),
                entry("listener.name.inside.scram-sha-256.sasl.jaas.config", "scram"),
                entry("listener.name.inside.plugin.key", "kept for a plugin")));
        ConfigKey auth = ConfigDefinition.BROKER.key("ssl.client.auth");
        ConfigKey jaas = ConfigDefinition.BROKER.key("sasl.jaas.config");
        assertEquals("required", config.getString(auth));
        assertEquals("none", config.forListener("INSIDE").getString(auth));
        assertEquals("required", config.forListener("OUTSIDE").getString(auth));
        assertEquals("inside", config.forListener("INSIDE").getString(jaas));
        assertEquals("scram", config.forMechanism("INSIDE", "SCRAM-SHA-256").getString(jaas));
        assertEquals("inside", config.forMechanism("INSIDE", "PLAIN").getString(jaas));
        assertEquals("all", config.forMechanism("OUTSIDE", "PLAIN").getString(jaas));
        assertEquals("none", config.forMechanism("INSIDE", "PLAIN").getString(auth));
    }

    @Test
    void anOverrideForAListenerIsValidatedLikeItsKey() {
        ConfigException rejected = assertThrows(ConfigException.class, () -> Config.of(List.of(
                entry("listener.name.inside.ssl.client.auth", "perhaps"))));
        assertEquals(List.of("here:1: Invalid value 'perhaps' for configuration ssl.client.auth: it must be one of "
                + "required, requested, none"), rejected.problems());
    }

    @Test
    void environmentVariablesAreTranslatedAndTheLongPrefixPrevails() {
        EnvironmentEntries environment = EnvironmentEntries.of(Map.of("KAFKA_NUM_PARTITIONS", "3",
                "KAFKA_CFG_NUM_PARTITIONS", "4", "KAFKA_NODE_ID", "9", "NUM_PARTITIONS", "5",
                "KAFKA_LISTENER_NAME_INSIDE_SSL_CLIENT_AUTH", "none"));
        assertEquals(List.of(new ConfigEntry("listener.name.inside.ssl.client.auth", "none",
                "environment variable KAFKA_LISTENER_NAME_INSIDE_SSL_CLIENT_AUTH"),
                new ConfigEntry("node.id", "9", "environment variable KAFKA_NODE_ID"),
                new ConfigEntry("num.partitions", "4", "environment variable KAFKA_CFG_NUM_PARTITIONS")),
                environment.entries());
        assertEquals(List.of(), environment.ignored());
    }

    @Test
    void ignoresUnknownEnvironmentVariables() {
        EnvironmentEntries environment = EnvironmentEntries.of(Map.of("KAFKA_HEAP_OPTS", "-Xmx1g", "KAFKA_PORT",
                "tcp://10.0.0.1:9092", "KAFKA_LISTENERS", "tcp://10.0.0.1:9092", "KAFKA_NUM_PARTITONS", "3"));
        assertEquals(List.of(), environment.entries());
        assertEquals(List.of("KAFKA_LISTENERS", "KAFKA_NUM_PARTITONS", "KAFKA_PORT"), environment.ignored());
    }

    @Test
    void everyDefaultHasItsKeysTypeAndImplementedKeysAreDescribed() {
        for (ConfigDefinition definition : List.of(ConfigDefinition.BROKER, ConfigDefinition.TOPIC)) {
            for (ConfigKey key : definition.keys()) {
                assertEquals(key.defaultText() == null, key.defaultValue() == null, key.name());
                assertEquals(key.implemented(), !key.documentation().isEmpty(), key.name());
                assertFalse(key.range().describe(key.type()).isEmpty(), key.name());
            }
        }
    }

    @Test
    void theKeysAreSortedByName() {
        List<String> names = ConfigDefinition.BROKER.keys().stream().map(ConfigKey::name).toList();
        String[] sorted = names.toArray(String[]::new);
        Arrays.sort(sorted);
        assertEquals(List.of(sorted), names);
    }

    public static ConfigEntry entry(String name, String value) {
        return new ConfigEntry(name, value, "here:1");
    }
}
