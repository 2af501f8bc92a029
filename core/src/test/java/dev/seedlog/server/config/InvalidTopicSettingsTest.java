package dev.seedlog.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.StorageImage;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.metadata.feature.FeaturesImage;
import dev.seedlog.metadata.security.SecurityImage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A topic keeps its valid settings if another one, or a default, is invalid. Otherwise it would lose records. */
class InvalidTopicSettingsTest {

    private static final ConfigResource TOPIC = ConfigResource.topic("t");

    private final List<ConfigEntry> properties = new ArrayList<>(StandaloneDefaults.entries());
    private ConfigsImage configs = ConfigsImage.EMPTY;

    InvalidTopicSettingsTest() {
        set(TOPIC, "cleanup.policy", "compact");
        set(TOPIC, "min.compaction.lag.ms", "3600000");
        set(TOPIC, "min.insync.replicas", "2");
    }

    @ParameterizedTest
    @CsvSource({"log.roll.ms, -1", "log.retention.ms, -2", "log.flush.interval.ms, -1",
        "log.cleaner.max.compaction.lag.ms, 600000"})
    void aDefaultOfAllBrokersIsInvalidOrContradictsTheTopic(String name, String value) {
        set(ConfigResource.ALL_BROKERS, name, value);
        assertTopicIsCompacted();
    }

    @Test
    void aPropertyContradictsTheTopic() {
        properties.add(new ConfigEntry("log.cleaner.max.compaction.lag.ms", "600000", "test"));
        assertTopicIsCompacted();
    }

    @Test
    void theTopicHasASettingThatKafkaRemoved() {
        set(TOPIC, "message.downconversion.enable", "false");
        assertTopicIsCompacted();
    }

    @Test
    void anInvalidValueIsReplacedByTheNextDefault() {
        set(ConfigResource.ALL_BROKERS, "log.retention.ms", "-2");
        set(ConfigResource.ALL_BROKERS, "log.roll.ms", "7");
        set(TOPIC, "retention.ms", "-2");
        set(TOPIC, "segment.ms", "0");
        assertEquals(-1, log().retentionMs());
        assertEquals(7, log().segmentMs());
    }

    @Test
    void aRetentionOfMinusZeroIsNotUnlimited() {
        set(ConfigResource.ALL_BROKERS, "log.retention.ms", "-0");
        assertEquals(0, log().retentionMs());
    }

    private void assertTopicIsCompacted() {
        assertTrue(log().compacts());
        assertFalse(log().deletes());
        assertEquals(3_600_000, log().compaction().minLagMs());
        assertTrue(log().segmentMs() > 0);
        BrokerConfigSchema schema = new BrokerConfigSchema(node());
        assertEquals("2", schema.effectiveTopicValue(configs, "t", "min.insync.replicas"));
        schema.effectiveTopicConfigs(configs, configs.of(TOPIC), 1);
    }

    private LogConfig log() {
        MetadataImage image = new MetadataImage(FeaturesImage.EMPTY, ClusterImage.EMPTY, TopicsImage.EMPTY, configs, -1,
                SecurityImage.EMPTY, StorageImage.EMPTY);
        return new ImageTopicConfigs(node(), () -> image).log("t");
    }

    private NodeConfig node() {
        return NodeConfig.of(Config.of(properties));
    }

    private void set(ConfigResource resource, String name, String value) {
        configs = new ConfigsImage(configs.byResource().plus(resource, configs.of(resource).plus(name, value)));
    }
}
