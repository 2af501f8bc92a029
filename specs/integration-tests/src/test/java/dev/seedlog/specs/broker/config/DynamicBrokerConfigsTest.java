package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigUpdateMode;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterConfigsRequest;
import dev.seedlog.wire.message.AlterConfigsResponse;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import dev.seedlog.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.server.config.DynamicBrokerConfig;
import org.junit.jupiter.api.Test;

/** Dynamic broker settings: they can be changed, are described, and take effect without a restart. */
class DynamicBrokerConfigsTest extends SingleNodeTest {

    private static final byte BROKER = 4;
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte DYNAMIC_BROKER = 2;
    private static final byte DYNAMIC_DEFAULT_BROKER = 3;
    private static final byte STATIC_BROKER = 4;
    private static final byte DEFAULT = 5;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("log.retention.ms", "5000000");
    }

    @Test
    void updateModesMatchKafka() {
        Map<String, String> ours = new TreeMap<>();
        for (ConfigKey key : ConfigDefinition.BROKER.keys()) {
            if (key.updateMode() != ConfigUpdateMode.READ_ONLY) {
                ours.put(key.name(), key.updateMode().name().toLowerCase(Locale.ROOT).replace('_', '-'));
            }
        }
        // Kafka does not have these keys.
        ours.entrySet().removeIf(key -> key.getKey().startsWith("seedlog.") && key.getValue().equals("cluster-wide"));
        assertEquals(new TreeMap<>(DynamicBrokerConfig.dynamicConfigUpdateModes()), ours);
    }

    @Test
    void brokerSettingsPrevailOverDefaultsAndFiles() {
        set("", "log.retention.ms", "6000000");
        assertShown("log.retention.ms", "6000000", DYNAMIC_DEFAULT_BROKER, STATIC_BROKER, DEFAULT);
        set("1", "log.retention.ms", "7000000");
        assertShown("log.retention.ms", "7000000", DYNAMIC_BROKER, DYNAMIC_DEFAULT_BROKER, STATIC_BROKER, DEFAULT);
        assertEquals("6000000", describe("").get(0).value());
        assertEquals(0, alter("1", "log.retention.ms", null, DELETE).errorCode());
        assertEquals(0, alter("", "log.retention.ms", null, DELETE).errorCode());
        assertShown("log.retention.ms", "5000000", STATIC_BROKER, DEFAULT);
    }

    @Test
    void rejectsReadOnlySettingsWithKafkasMessage() {
        assertRejected("1", "log.dirs", "/x", "Cannot update these configs dynamically: [log.dirs]");
        assertRejected("1", "log.retention.hours", "1",
                "Cannot update these configs dynamically: [log.retention.hours]");
        assertRejected("", "listeners", "PLAINTEXT://:1",
                "Cannot update these configs at default cluster level, broker id must be specified: [listeners]");
        assertRejected("1", "ssl.keystore.location", "/x", "These security configs can be dynamically updated only"
                + " per-listener using the listener prefix: [ssl.keystore.location]");
        assertRejected("1", "log.cleaner.backoff.ms", "soon", "Invalid value 'soon'");
        assertTrue(describe("1").stream().filter(each -> each.name().equals("log.dirs"))
                .allMatch(DescribeConfigsResourceResult::readOnly));
    }

    @Test
    void rejectsSettingsThatNoListenerFollows() {
        String unknown = "listener.name.client.ssl.client.auth";
        assertRejected("1", unknown, "required", unknown + ": there is no listener CLIENT; the listeners are ");
        assertRejected("1", "listener.name.plaintext.plain.ssl.truststore.location", "/x",
                "set listener.name.plaintext.ssl.truststore.location");
        AlterConfigsResponse.AlterConfigsResourceResponse replaced = client.call(Api.ALTER_CONFIGS, 2,
                AlterConfigsRequest.builder().resources(List.of(AlterConfigsRequest.AlterConfigsResource.builder()
                        .resourceType(BROKER).resourceName("1").configs(List.of(AlterConfigsRequest.AlterableConfig
                                .builder().name(unknown).value("required").build()))
                        .build())).build(),
                AlterConfigsResponse::read).responses().get(0);
        assertEquals(ErrorCode.INVALID_REQUEST.code(), replaced.errorCode());
    }

    @Test
    void rejectsALimitThatLocksOutAllClients() {
        assertRejected("1", "max.connections.per.ip", "0", "no client can connect");
        assertRejected("", "max.connections.per.ip", "0", "no client can connect");
    }

    @Test
    void unknownSettingsAreKeptAndHidden() {
        set("1", "my.plugin.secret", "x");
        DescribeConfigsResourceResult shown = find("1", "my.plugin.secret");
        assertNull(shown.value());
        assertTrue(shown.isSensitive());
        assertEquals(DYNAMIC_BROKER, shown.configSource());
    }

    /** Otherwise kafka-configs 3.x rejects all other changes of this broker. */
    @Test
    void onlySecretsOfListenersAreHidden() {
        set("", "listener.name.plaintext.max.connections", "100");
        set("1", "listener.name.plaintext.ssl.key.password", "secret");
        for (String broker : List.of("", "1")) {
            DescribeConfigsResourceResult shown = find(broker, "listener.name.plaintext.max.connections");
            assertEquals("100", shown.value());
            assertFalse(shown.isSensitive());
        }
        DescribeConfigsResourceResult hidden = find("1", "listener.name.plaintext.ssl.key.password");
        assertNull(hidden.value());
        assertTrue(hidden.isSensitive());
    }

    @Test
    void settingsWithAndWithoutEffectSurviveARestart() {
        set("", "num.io.threads", "16");
        set("", "message.max.bytes", "200");
        createTopic("t", 1);
        for (int life = 0; life < 2; life++) {
            assertEquals(ErrorCode.MESSAGE_TOO_LARGE.code(),
                    DataPath.produce(client, "t", 0, DataPath.batch(100)).errorCode());
            assertShown("num.io.threads", "16", DYNAMIC_DEFAULT_BROKER, DEFAULT);
            node.kill();
            startAgain();
        }
        set("1", "message.max.bytes", "100000");
        assertEquals(0, DataPath.produce(client, "t", 0, DataPath.batch(100)).errorCode());
    }

    @Test
    void fewerConnectionsAreAcceptedFromTheNextOneOn() {
        WireClient second = node.connect();
        second.call(Api.API_VERSIONS, 0, ApiVersionsRequest.builder().build(), ApiVersionsResponse::read);
        set("1", "max.connections", "2");
        WireClient third = node.connect();
        third.awaitClosed();
        set("1", "max.connections", "3");
        assertTrue(!node.connect().isClosed() && !second.isClosed());
    }

    private void set(String broker, String key, String value) {
        IncrementalAlterConfigsResponse.AlterConfigsResourceResponse response = alter(broker, key, value, SET);
        assertEquals(0, response.errorCode(), response.errorMessage());
    }

    private void assertRejected(String broker, String key, String value, String message) {
        IncrementalAlterConfigsResponse.AlterConfigsResourceResponse response = alter(broker, key, value, SET);
        assertEquals(ErrorCode.INVALID_REQUEST.code(), response.errorCode());
        assertTrue(response.errorMessage().contains(message), response.errorMessage());
    }

    private IncrementalAlterConfigsResponse.AlterConfigsResourceResponse alter(String broker, String key, String value,
            byte operation) {
        return client.call(Api.INCREMENTAL_ALTER_CONFIGS, 1, IncrementalAlterConfigsRequest.builder().resources(
                List.of(IncrementalAlterConfigsRequest.AlterConfigsResource.builder().resourceType(BROKER)
                        .resourceName(broker).configs(List.of(IncrementalAlterConfigsRequest.AlterableConfig.builder()
                                .name(key).value(value).configOperation(operation).build()))
                        .build()))
                .build(),
                IncrementalAlterConfigsResponse::read).responses().get(0);
    }

    private void assertShown(String key, String value, int... sources) {
        DescribeConfigsResourceResult shown = find("1", key);
        assertEquals(value, shown.value());
        assertEquals(List.copyOf(java.util.Arrays.stream(sources).boxed().toList()),
                shown.synonyms().stream().map(each -> (int) each.source()).toList());
        assertEquals(sources[0], shown.configSource());
    }

    private DescribeConfigsResourceResult find(String broker, String name) {
        return describe(broker).stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    }

    private List<DescribeConfigsResourceResult> describe(String broker) {
        return client.call(Api.DESCRIBE_CONFIGS, 4, DescribeConfigsRequest.builder().includeSynonyms(true)
                .resources(List.of(DescribeConfigsRequest.DescribeConfigsResource.builder().resourceType(BROKER)
                        .resourceName(broker).build()))
                .build(), DescribeConfigsResponse::read)
                .results().get(0).configs();
    }
}
