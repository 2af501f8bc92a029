package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.controller.config.ConfigOperation;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.server.config.BrokerConfigSchema;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterConfigsRequest;
import dev.seedlog.wire.message.AlterConfigsResponse;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/** The validation and description of the settings for tiered storage. */
class TieringSettingsTest extends SingleNodeTest {

    private static final String URL = "seedlog.remote.storage.url";
    private static final String SECRET = "seedlog.remote.storage.secret.access.key";
    private static final String TIERED = "remote.storage.enable";
    private static final String RESTORED = "seedlog.remote.restored.offsets";
    private static final ConfigResource TOPIC = ConfigResource.topic("t");
    private static final short INVALID_CONFIG = ErrorCode.INVALID_CONFIG.code();

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config(URL, "s3://bucket").config("seedlog.remote.storage.access.key.id", "id").config(SECRET, "x");
    }

    @Test
    void acceptsTheSameTopicsAsKafka() {
        BrokerConfigSchema schema = new BrokerConfigSchema(NodeConfig.of(Config.of(StandaloneDefaults.entries())
                .with(List.of(new ConfigEntry(URL, "s3://bucket", "test")))));
        List<TreePMap<String, String>> topics = List.of(TreePMap.empty());
        for (String key : List.of(TIERED, "remote.log.copy.disable", "remote.log.delete.on.disable")) {
            topics = combined(topics, key, "true");
        }
        topics = combined(topics, "cleanup.policy", "", "compact", "delete,compact");
        for (String unit : List.of("ms", "bytes")) {
            topics = combined(combined(topics, "retention." + unit, "-1", "5"), "local.retention." + unit, "-1", "0",
                    "5", "6");
        }
        topics = combined(combined(topics, "remote.copy.lag.ms", "5"), "remote.copy.lag.bytes", "6");
        // Kafka skips these rules if the broker has no defaults at all.
        Map<String, String> defaults = Map.of("retention.ms", "604800000");
        for (ConfigsImage before : List.of(ConfigsImage.EMPTY, ConfigsImage.EMPTY.with(TOPIC, TIERED, "true"))) {
            for (TreePMap<String, String> after : topics) {
                assertEquals(accepts(() -> LogConfig.validate(before.of(TOPIC), after, defaults, true)),
                        accepts(() -> schema.validate(before, TOPIC, after)), () -> before + " to " + after);
            }
        }
    }

    /** Each topic without the key, and with each of its values. */
    private static List<TreePMap<String, String>> combined(List<TreePMap<String, String>> topics, String key,
            String... values) {
        List<TreePMap<String, String>> all = new ArrayList<>(topics);
        for (String value : values) {
            topics.forEach(topic -> all.add(topic.plus(key, value)));
        }
        return all;
    }

    private static boolean accepts(Runnable validation) {
        try {
            validation.run();
            return true;
        } catch (KafkaException | RejectedException e) {
            return false;
        }
    }

    @Test
    void describesTheImpliedSettingAndHidesTheSecret() {
        Map<String, String> broker = described(ConfigResource.broker(1));
        assertEquals("true", broker.get("remote.log.storage.system.enable"));
        assertEquals("s3://bucket", broker.get(URL));
        assertNull(broker.get(SECRET));
    }

    @Test
    void restoredOffsetsAreOnlySetAtTheCreationAndOnlyDescribedIfSet() {
        createTopic("t", 2, TIERED, "true");
        assertEquals(List.of(INVALID_CONFIG), alter(change(TOPIC, RESTORED, "5,5")));
        assertFalse(described(TOPIC).containsKey(RESTORED));

        ConfigResource restored = ConfigResource.topic("restored");
        createTopic("restored", 2, TIERED, "true", RESTORED, "0,0");
        assertEquals(List.of((short) 0), alter(change(restored, RESTORED, "0,0")));
        assertEquals(List.of(INVALID_CONFIG), alter(change(restored, RESTORED, "0,5")));
        assertEquals("0,0", described(restored).get(RESTORED));
    }

    @Test
    void aNewTopicIsValidatedWithTheDynamicDefaults() {
        alter(change(ConfigResource.ALL_BROKERS, "log.cleanup.policy", "compact"));
        CreateTopicsRequest.CreatableTopic topic = CreateTopicsRequest.CreatableTopic.builder().name("t")
                .numPartitions(1).replicationFactor((short) 1).configs(List.of(
                        CreateTopicsRequest.CreatableTopicConfig.builder().name(TIERED).value("true").build()))
                .build();
        assertEquals(INVALID_CONFIG, client.call(Api.CREATE_TOPICS, 7, CreateTopicsRequest.builder().timeoutMs(30_000)
                .topics(List.of(topic)).build(), CreateTopicsResponse::read).topics().get(0).errorCode());
    }

    @Test
    void deletingTheKeyTurnsTieringOffAndNeedsConsent() {
        createTopic("t", 1, TIERED, "true");
        assertEquals(List.of(INVALID_CONFIG), alter(change(TOPIC, TIERED, null)));
        assertEquals(INVALID_CONFIG, client.call(Api.ALTER_CONFIGS, 2, AlterConfigsRequest.builder()
                .resources(List.of(AlterConfigsRequest.AlterConfigsResource.builder().resourceType(TOPIC.type())
                        .resourceName("t").build()))
                .build(), AlterConfigsResponse::read).responses().get(0).errorCode());
        alter(change(TOPIC, "remote.log.delete.on.disable", "true"));
        assertEquals(List.of((short) 0), alter(change(TOPIC, TIERED, null)));
    }

    @Test
    void oneRequestCannotTierATopicAndCompactItByDefault() {
        createTopic("t", 1);
        assertEquals(List.of((short) 0, ErrorCode.INVALID_REQUEST.code()), alter(change(TOPIC, TIERED, "true"),
                change(ConfigResource.ALL_BROKERS, "log.cleanup.policy", "compact")));
    }

    /** A null value deletes the key. */
    private static AlterConfigsResource change(ConfigResource resource, String key, String value) {
        ConfigOperation operation = value == null ? ConfigOperation.DELETE : ConfigOperation.SET;
        return AlterConfigsResource.builder().resourceType(resource.type()).resourceName(resource.name())
                .configs(List.of(AlterableConfig.builder().name(key).value(value)
                        .configOperation((byte) operation.ordinal()).build()))
                .build();
    }

    private List<Short> alter(AlterConfigsResource... changes) {
        return client.call(Api.INCREMENTAL_ALTER_CONFIGS, 1,
                IncrementalAlterConfigsRequest.builder().resources(List.of(changes)).build(),
                IncrementalAlterConfigsResponse::read).responses().stream().map(each -> each.errorCode()).toList();
    }

    private Map<String, String> described(ConfigResource resource) {
        Map<String, String> values = new TreeMap<>();
        client.call(Api.DESCRIBE_CONFIGS, 4, DescribeConfigsRequest.builder().resources(List.of(
                DescribeConfigsRequest.DescribeConfigsResource.builder().resourceType(resource.type())
                        .resourceName(resource.name()).build()))
                .build(), DescribeConfigsResponse::read).results().get(0).configs()
                .forEach(each -> values.put(each.name(), each.value()));
        return values;
    }
}
