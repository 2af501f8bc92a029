package dev.seedlog.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules that involve earlier values or other resources. {@code TieringSettingsTest} compares the rest to Kafka. */
class TieredTopicValidatorTest {

    private static final ConfigResource TOPIC = ConfigResource.topic("t");
    private static final ConfigResource ALL = ConfigResource.ALL_BROKERS;
    private static final String TIERED = "remote.storage.enable=true";

    private final List<ConfigEntry> properties = new ArrayList<>(StandaloneDefaults.entries());
    private ConfigsImage configs = ConfigsImage.EMPTY;

    TieredTopicValidatorTest() {
        property("seedlog.remote.storage.url", "s3://bucket");
    }

    static List<ConfigResource> brokers() {
        return List.of(ALL, ConfigResource.broker(1), ConfigResource.broker(2));
    }

    @Test
    void aTopicIsNotTieredWithoutTieredStorage() {
        property("remote.log.storage.system.enable", "false");
        assertRejected("set seedlog.remote.storage.url on all nodes", TOPIC, TIERED);
    }

    @Test
    void anInternalTopicIsNotTiered() {
        assertRejected("internal topic", ConfigResource.topic("__consumer_offsets"), TIERED, "cleanup.policy=delete");
    }

    @Test
    void aTopicThatWasCompactedCanBeTiered() {
        alter(TOPIC, "cleanup.policy=compact");
        assertRejected("cannot be compacted", TOPIC, TIERED);
        alter(TOPIC, "cleanup.policy=delete", TIERED);
        assertRejected("cannot be compacted", TOPIC, "cleanup.policy=compact,delete");
    }

    @ParameterizedTest
    @MethodSource("brokers")
    void aTieredTopicDoesNotGetACompactingDefault(ConfigResource brokers) {
        alter(TOPIC, TIERED);
        assertRejected("would compact the tiered topic t", brokers, "log.cleanup.policy=compact");
        alter(TOPIC, "cleanup.policy=delete");
        alter(brokers, "log.cleanup.policy=compact");
        assertRejected("the default of a broker", TOPIC, "cleanup.policy");
        assertRejected("the default of a broker", ConfigResource.topic("new"), TIERED);
    }

    @Test
    void aDeletedDefaultDoesNotUncoverACompactingOne() {
        property("log.cleanup.policy", "compact");
        alter(ALL, "log.cleanup.policy=delete");
        alter(TOPIC, TIERED);
        assertRejected("would compact the tiered topic t", ALL, "log.cleanup.policy");
    }

    @ParameterizedTest
    @MethodSource("brokers")
    void theDefaultOfLocalRetentionLiesWithinTheTotal(ConfigResource brokers) {
        alter(ALL, "log.retention.bytes=100");
        assertRejected("log.local.retention.bytes=101 exceeds", brokers, "log.local.retention.bytes=101");
        alter(brokers, "log.local.retention.bytes=100", "log.local.retention.ms=10");
        assertRejected("exceeds log.retention.ms=9", brokers, "log.retention.ms=9");
    }

    @Test
    void aContradictionInUseOnlyPreventsChangesOfRetention() {
        alter(TOPIC, TIERED, "local.retention.ms=10");
        alter(ALL, "log.retention.ms=5");
        alter(TOPIC, "leader.replication.throttled.replicas=*");
        assertRejected("exceeds retention.ms=5", TOPIC, "local.retention.ms=6");
        alter(TOPIC, "local.retention.ms");
    }

    @Test
    void restoredOffsetsNeedTieringButMayOutlastIt() {
        String offsets = "seedlog.remote.restored.offsets=";
        assertRejected("needs remote.storage.enable=true", TOPIC, offsets + "5,5");
        alter(TOPIC, TIERED, offsets + "5,5");
        alter(TOPIC, "remote.storage.enable", "remote.log.delete.on.disable=true");
        alter(TOPIC, "retention.ms=5");
        assertRejected("needs remote.storage.enable=true", TOPIC, offsets + "6,6");
        alter(TOPIC, offsets);
    }

    private void assertRejected(String why, ConfigResource resource, String... changes) {
        RejectedException rejected = assertThrows(RejectedException.class, () -> alter(resource, changes));
        assertEquals(resource.type() == ConfigResource.TOPIC ? ErrorCode.INVALID_CONFIG : ErrorCode.INVALID_REQUEST,
                rejected.rejection().error());
        assertTrue(rejected.getMessage().contains(why), rejected.getMessage());
    }

    /** Applies changes of the form {@code KEY=VALUE}, or {@code KEY} for a deletion. */
    private void alter(ConfigResource resource, String... changes) {
        ConfigsImage after = configs;
        for (String change : changes) {
            String[] parts = change.split("=", 2);
            after = after.with(resource, parts[0], parts.length == 1 ? null : parts[1]);
        }
        new BrokerConfigSchema(NodeConfig.of(Config.of(properties))).validate(configs, resource, after.of(resource));
        configs = after;
    }

    private void property(String name, String value) {
        properties.add(new ConfigEntry(name, value, "test"));
    }
}
