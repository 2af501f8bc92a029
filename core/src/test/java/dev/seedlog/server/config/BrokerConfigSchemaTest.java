package dev.seedlog.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigUpdateMode;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.tier.bucket.TopicDescription;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.TreePMap;

class BrokerConfigSchemaTest {

    private static final TreePMap<String, String> NOTHING = TreePMap.empty();

    private final BrokerConfigSchema schema =
            new BrokerConfigSchema(NodeConfig.of(Config.of(StandaloneDefaults.entries())));

    @Test
    void aLongValueIsRejectedUnlessItIsAlreadyStoredOrListsReplicas() {
        TreePMap<String, String> padded = NOTHING.plus("segment.ms", "0".repeat(1_024) + "1");
        assertEquals("The value of segment.ms has 1025 characters, but the limit is 1024",
                assertThrows(RejectedException.class, () -> validate(ConfigResource.topic("t"), padded, NOTHING))
                        .rejection().message());

        String throttled = "leader.replication.throttled.replicas";
        TreePMap<String, String> inherited = padded.plus(throttled, "0:1,".repeat(1_000) + "1:1");
        validate(ConfigResource.topic("t"), inherited, padded);
        assertEquals(Map.of("segment.ms", "1"), TopicDescription.compact(inherited));
        assertThrows(RejectedException.class,
                () -> validate(ConfigResource.topic("t"), padded.plus(throttled, "x".repeat(2_000)), padded));
    }

    @Test
    void valuesAreNormalizedForPolicies() {
        assertEquals(Map.of("preallocate", "true", "retention.ms", "-1", "cleanup.policy", "compact,delete"),
                schema.normalize(ConfigResource.TOPIC, Map.of("preallocate", "\1TRUE ", "retention.ms", "-0\u0661",
                        "cleanup.policy", "compact , delete,compact")));
        assertEquals(Map.of("listener.name.a.max.connections", "7", "plugin.setting", " 07"), schema.normalize(
                ConfigResource.BROKER, Map.of("listener.name.a.max.connections", "+07", "plugin.setting", " 07")));
    }

    @Test
    void listenersAreNotChangedWhileABrokerRuns() {
        TreePMap<String, String> changed = NOTHING.plus("listeners", "PLAINTEXT://:9092,MORE://:9094");
        RejectedException rejected = assertThrows(RejectedException.class,
                () -> validate(ConfigResource.broker(1), changed, NOTHING));
        assertEquals(ErrorCode.INVALID_REQUEST, rejected.rejection().error());
        assertTrue(rejected.getMessage().contains("Cannot update these configs dynamically"), rejected.getMessage());
    }

    /** The first two would let an administrator read any address; the last one is only read at the start. */
    @ParameterizedTest
    @ValueSource(strings = {"listener.name.plaintext.oauthbearer.sasl.oauthbearer.jwks.endpoint.url",
        "listener.name.plaintext.sasl.oauthbearer.token.endpoint.url",
        "listener.name.plaintext.ssl.principal.mapping.rules"})
    void someSettingsOfListenersAreNotChangedWhileABrokerRuns(String name) {
        RejectedException rejected = assertThrows(RejectedException.class,
                () -> validate(ConfigResource.broker(1), NOTHING.plus(name, "x"), NOTHING));
        assertTrue(rejected.getMessage().contains("restart it: [" + name + "]"), rejected.getMessage());
    }

    /** A request that is sent to a controller passes no broker's checks. */
    @Test
    void theUsersOfAControllerListenerAreNotChanged() {
        TreePMap<String, String> changed = NOTHING.plus("listener.name.controller.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required user_node=new;");
        RejectedException rejected = assertThrows(RejectedException.class,
                () -> validate(ConfigResource.broker(1), changed, NOTHING));
        assertTrue(rejected.getMessage().contains("nodes authenticate to controllers before"), rejected.getMessage());
        validate(ConfigResource.broker(1), changed.plus("max.connections", "9"), changed);
    }

    @Test
    void allOtherKeysThatKafkaUpdatesAreAccepted() {
        for (ConfigKey key : ConfigDefinition.BROKER.keys()) {
            if (key.updateMode() != ConfigUpdateMode.READ_ONLY && key.defaultText() != null
                    && !key.name().startsWith("listener")) {
                String name = key.name().startsWith("ssl.") ? "listener.name.plaintext." + key : key.name();
                validate(ConfigResource.broker(1), NOTHING.plus(name, key.defaultText()), NOTHING);
            }
        }
        validate(ConfigResource.broker(1), NOTHING.plus("sasl.kerberos.min.time.before.relogin", "58000")
                .plus("sasl.login.refresh.buffer.seconds", "120"), NOTHING);
    }

    /** A Kafka controller has accepted them. Other settings of that broker can still be changed. */
    @Test
    void listenersThatAreInTheMetadataStayAccepted() {
        TreePMap<String, String> before = NOTHING.plus("listeners", "PLAINTEXT://:9092,MORE://:9094");
        validate(ConfigResource.broker(1), before.plus("max.connections", "7"), before);
    }

    @Test
    void brokerSettingsMustGiveValidTopicDefaults() {
        RejectedException rejected = assertThrows(RejectedException.class, () -> validate(
                ConfigResource.ALL_BROKERS, NOTHING.plus("log.flush.interval.ms", "-1"), NOTHING));
        assertEquals(ErrorCode.INVALID_REQUEST, rejected.rejection().error());
        assertTrue(rejected.getMessage().contains("flush.ms"), rejected.getMessage());
    }

    /** Another resource may have the other one of two defaults. */
    @Test
    void topicDefaultsMayContradictEachOther() {
        TreePMap<String, String> before = NOTHING.plus("log.cleaner.max.compaction.lag.ms", "8");
        validate(ConfigResource.ALL_BROKERS, before.plus("log.cleaner.min.compaction.lag.ms", "9"), before);
    }

    /** A retention time of 0 would delete all records. */
    @Test
    void theRetentionTimeIsNotZero() {
        assertThrows(RejectedException.class,
                () -> validate(ConfigResource.ALL_BROKERS, NOTHING.plus("log.retention.ms", "0"), NOTHING));
        validate(ConfigResource.ALL_BROKERS, NOTHING.plus("log.retention.ms", "-2"), NOTHING);
    }

    /** Brokers would ignore them. */
    @Test
    void namesOfListenersMustBeInLowerCase() {
        RejectedException rejected = assertThrows(RejectedException.class, () -> validate(
                ConfigResource.ALL_BROKERS, NOTHING.plus("listener.name.EXTERNAL.max.connections", "100"), NOTHING));
        assertTrue(rejected.getMessage().contains("must be lowercase"), rejected.getMessage());
    }

    /** A directory of Apache Kafka can have settings that this version rejects. */
    @Test
    void invalidSettingsInTheMetadataDoNotPreventOtherChanges() {
        TreePMap<String, String> ofTopic = NOTHING.plus("message.downconversion.enable", "false");
        validate(ConfigResource.topic("t"), ofTopic.plus("retention.ms", "5"), ofTopic);
        TreePMap<String, String> ofBrokers = NOTHING.plus("log.flush.interval.ms", "-1");
        validate(ConfigResource.ALL_BROKERS, ofBrokers.plus("log.retention.ms", "5"), ofBrokers);
    }

    @Test
    void reportsOnlyExplicitSettingsWithoutEffect() {
        TreePMap<String, String> before = NOTHING.plus("preallocate", "false");
        TreePMap<String, String> after = before.plus("preallocate", "true").plus("retention.ms", "5");
        assertEquals(List.of("preallocate=true"),
                BrokerConfigSchema.withoutEffect(ConfigResource.topic("t"), after, before));
        assertEquals(List.of("num.io.threads=16"), BrokerConfigSchema.withoutEffect(ConfigResource.ALL_BROKERS,
                NOTHING.plus("num.io.threads", "16").plus("background.threads", "10")
                        .plus("num.network.threads", "5"),
                NOTHING.plus("num.network.threads", "5")));
    }

    private void validate(ConfigResource resource, TreePMap<String, String> after, TreePMap<String, String> before) {
        schema.validate(new ConfigsImage(ConfigsImage.EMPTY.byResource().plus(resource, before)), resource, after);
    }
}
