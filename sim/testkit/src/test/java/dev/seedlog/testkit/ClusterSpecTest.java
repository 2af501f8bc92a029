package dev.seedlog.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.ClusterSpec;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bad description of a cluster is rejected with one sentence, before a broker starts. */
class ClusterSpecTest {

    private static ClusterSpec spec(int brokers, int partitions, String... config) {
        return ClusterSpec.of(brokers, new String[0], partitions, config);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            num.partitons=3 | brokers have no setting 'num.partitons'; did you mean 'num.partitions'?
            listener.name.ssl.ssl.clent.auth=none | did you mean 'listener.name.ssl.ssl.client.auth'?
            cleanup.policy=compact | it is a topic setting
            num.partitions | has no value: write name=value
            num.partitions=many | 'many' for configuration num.partitions
            listeners=PLAINTEXT://:9092 | the test kit sets 'listeners'
            """)
    void aBadSettingIsRejected(String setting, String expected) {
        String message = assertThrows(IllegalArgumentException.class, () -> spec(1, 1, setting)).getMessage();
        assertTrue(message.contains(expected), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 1 | brokers must be from 1 to 9, not 0
            10 | 1 | brokers must be from 1 to 9, not 10
            1 | 0 | partitions must be at least 1, not 0
            """)
    void aBadCountIsRejected(int brokers, int partitions, String expected) {
        assertEquals(expected,
                assertThrows(IllegalArgumentException.class, () -> spec(brokers, partitions)).getMessage());
    }

    @Test
    void settingsWithoutAnEffectAndThoseOfListenersAreAccepted() {
        String jaas = "listener.name.sasl_ssl.plain.sasl.jaas.config";
        assertEquals(Map.of("num.io.threads", "2", jaas, "Module required a=b;"),
                spec(1, 1, "num.io.threads = 2", jaas + "=Module required a=b;").config());
    }
}
