package dev.seedlog.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.log.config.AgeBasis;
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

/** Retention waits for the write only if nobody has set a retention time, not even to the default's value. */
class DefaultRetentionTest {

    private static final ConfigResource TOPIC = ConfigResource.topic("t");
    private static final String WEEK_MS = "604800000";

    private final List<ConfigEntry> properties = new ArrayList<>(StandaloneDefaults.entries());
    private ConfigsImage configs = ConfigsImage.EMPTY;

    @Test
    void withoutASettingBothTiersWaitForTheWrite() {
        set(TOPIC, "retention.bytes", "1000");
        assertEquals(AgeBasis.TIMESTAMP_AND_WRITE, log().ageBasis());
        assertEquals(AgeBasis.TIMESTAMP_AND_WRITE, log().localAgeBasis());
        assertTrue(log().rollsByWriteTime());
    }

    @ParameterizedTest
    @CsvSource({"log.retention.ms, 604800000", "log.retention.minutes, 10080", "log.retention.hours, 168"})
    void aPropertyCountsAsSet(String name, String value) {
        properties.add(new ConfigEntry(name, value, "test"));
        assertAgesAsInKafka();
    }

    @Test
    void aDefaultOfAllBrokersCountsAsSet() {
        set(ConfigResource.ALL_BROKERS, "log.retention.ms", WEEK_MS);
        assertAgesAsInKafka();
    }

    @Test
    void aTopicSettingCountsAsSet() {
        set(TOPIC, "retention.ms", WEEK_MS);
        assertAgesAsInKafka();
    }

    @Test
    void aLocalRetentionTimeAppliesOnlyToTheLocalLog() {
        set(TOPIC, "local.retention.ms", WEEK_MS);
        assertEquals(AgeBasis.TIMESTAMP_AND_WRITE, log().ageBasis());
        assertEquals(AgeBasis.TIMESTAMP, log().localAgeBasis());
    }

    @Test
    void aTopicThatIsOnlyCompactedRollsAsInKafka() {
        set(TOPIC, "cleanup.policy", "compact");
        assertFalse(log().rollsByWriteTime());
    }

    private void assertAgesAsInKafka() {
        assertEquals(AgeBasis.TIMESTAMP, log().ageBasis());
        assertEquals(AgeBasis.TIMESTAMP, log().localAgeBasis());
        assertFalse(log().rollsByWriteTime());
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
