package dev.seedlog.base.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.config.TieringConfig;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicConfigTest {

    private static final long HOUR_MS = 3_600_000;

    @Test
    void withoutSettingsATopicHasKafkasDefaults() {
        TopicConfig topic = node();
        for (ConfigKey key : ConfigDefinition.TOPIC.keys()) {
            assertEquals(key.defaultValue(), topic.value(key), key.name());
        }
    }

    @Test
    void theBrokersValueCountsUnlessTheTopicHasItsOwn() {
        TopicConfig broker = node(ConfigTest.entry("log.segment.bytes", "2097152"));
        assertEquals(2_097_152, broker.getInt(TopicConfigKeys.SEGMENT_BYTES));
        TopicConfig topic = broker.with(Map.of("segment.bytes", "3145728", "cleanup.policy", "compact,delete"));
        assertEquals(3_145_728, topic.getInt(TopicConfigKeys.SEGMENT_BYTES));
        assertEquals(List.of("compact", "delete"), topic.getList(TopicConfigKeys.CLEANUP_POLICY));
    }

    @Test
    void theSmallestUnitOfADurationPrevails() {
        assertEquals(2 * HOUR_MS, retentionMs("log.retention.hours=2"));
        assertEquals(180_000, retentionMs("log.retention.hours=2", "log.retention.minutes=3"));
        assertEquals(5, retentionMs("log.retention.hours=2", "log.retention.minutes=3", "log.retention.ms=5"));
        assertEquals(-1, retentionMs("log.retention.hours=-1"));
        assertEquals(-1, retentionMs("log.retention.ms=-1"));
        assertEquals(HOUR_MS, node(ConfigTest.entry("log.roll.hours", "1")).getLong(TopicConfigKeys.SEGMENT_MS));
        assertEquals(7, node(ConfigTest.entry("log.flush.scheduler.interval.ms", "7"))
                .getLong(TopicConfigKeys.FLUSH_MS));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "retention.ms; -5; it must be a long of at least -1",
        "cleanup.policy; shred; of compact, delete",
        "cleanup.policy; compact,; without empty items",
        "min.cleanable.dirty.ratio; 2; a number from 0 to 1",
        "leader.replication.throttled.replicas; '1:2,x'; a list of PARTITION:BROKER",
        "seedlog.remote.restored.offsets; 1,-2; a list of offsets",
        "seedlog.remote.restored.offsets; 1,; a list of offsets",
        "seedlog.remote.restored.offsets; 9223372036854775808; a list of offsets",
        "max.compaction.lag.ms; 5; min.compaction.lag.ms=6 exceeds max.compaction.lag.ms=5",
        "retention.hours; 1; Unknown topic configuration: retention.hours",
    })
    void aBadSettingIsRejected(String name, String value, String why) {
        ConfigException rejected = assertThrows(ConfigException.class,
                () -> node().with(Map.of(name, value, "min.compaction.lag.ms", "6")));
        assertTrue(rejected.getMessage().contains(why), rejected.getMessage());
    }

    @Test
    void partitionsMayHaveTheSameRestoredOffset() {
        TopicConfig topic = node().with(Map.of("seedlog.remote.restored.offsets", "7,7, 9"));
        var tiering = new TieringConfig(true, true, 0, 0, 0, 0,
                topic.getString(TopicConfigKeys.SEEDLOG_REMOTE_RESTORED_OFFSETS));
        assertEquals(List.of(7L, 7L, 9L, 0L), IntStream.range(0, 4).mapToObj(tiering::restoredOffset).toList());
    }

    private static long retentionMs(String... lines) {
        return node(Arrays.stream(lines).map(line -> line.split("="))
                .map(parts -> ConfigTest.entry(parts[0], parts[1])).toArray(ConfigEntry[]::new))
                .getLong(TopicConfigKeys.RETENTION_MS);
    }

    /** Only the most precise key counts, as in Kafka. */
    @Test
    void aRetentionTimeOfZeroIsRejectedIfItCounts() {
        ConfigEntry zeroHours = new ConfigEntry("log.retention.hours", "0", "test");
        assertEquals(600_000, node(zeroHours, new ConfigEntry("log.retention.minutes", "10", "test"))
                .getLong(TopicConfigKeys.RETENTION_MS));
        assertThrows(ConfigException.class, () -> node(zeroHours));
    }

    private static TopicConfig node(ConfigEntry... entries) {
        return TopicConfig.defaultsOf(Config.of(List.of(entries)));
    }

    @Test
    void aValueThatAListHasTwiceIsTakenOnce() {
        assertEquals(List.of("compact"), TopicConfig.defaultsOf(Config.of(List.of()))
                .with(Map.of("cleanup.policy", "compact,compact")).getList(TopicConfigKeys.CLEANUP_POLICY));
    }
}
