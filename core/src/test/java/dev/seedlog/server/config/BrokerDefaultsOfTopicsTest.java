package dev.seedlog.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The broker settings that are defaults of topic settings apply to logs and partitions. */
class BrokerDefaultsOfTopicsTest {

    private static final Map<String, Function<ImageTopicConfigs, Object>> SEEN = new LinkedHashMap<>();

    static {
        SEEN.put("segment bytes", topics -> topics.log("t").segmentBytes());
        SEEN.put("segment ms", topics -> topics.log("t").segmentMs());
        SEEN.put("segment jitter ms", topics -> topics.log("t").segmentJitterMs());
        SEEN.put("segment index bytes", topics -> topics.log("t").segmentIndexBytes());
        SEEN.put("index interval bytes", topics -> topics.log("t").indexIntervalBytes());
        SEEN.put("retention ms", topics -> topics.log("t").retentionMs());
        SEEN.put("retention bytes", topics -> topics.log("t").retentionBytes());
        SEEN.put("file delete delay ms", topics -> topics.log("t").fileDeleteDelayMs());
        SEEN.put("flush messages", topics -> topics.log("t").flushMessages());
        SEEN.put("flush ms", topics -> topics.log("t").flushMs());
        SEEN.put("deletes", topics -> topics.log("t").deletes());
        SEEN.put("compacts", topics -> topics.log("t").compacts());
        SEEN.put("keys required", topics -> topics.settings("t").rules().keysRequired());
        SEEN.put("cleanable ratio", topics -> topics.log("t").compaction().minCleanableRatio());
        SEEN.put("least compaction lag ms", topics -> topics.log("t").compaction().minLagMs());
        SEEN.put("most compaction lag ms", topics -> topics.log("t").compaction().maxLagMs());
        SEEN.put("tombstones stay ms", topics -> topics.log("t").compaction().deleteRetentionMs());
        SEEN.put("producers stay ms", topics -> topics.log("t").producerIdExpirationMs());
        SEEN.put("record bytes", topics -> topics.settings("t").rules().maxRecordBytes());
        SEEN.put("batch bytes", topics -> topics.settings("t").rules().maxBatchBytes());
        SEEN.put("timestamps", topics -> topics.settings("t").rules().timestampType());
        SEEN.put("timestamps before ms", topics -> topics.settings("t").rules().timestampBeforeMaxMs());
        SEEN.put("timestamps after ms", topics -> topics.settings("t").rules().timestampAfterMaxMs());
        SEEN.put("compression", topics -> topics.settings("t").rules().compression().target());
        SEEN.put("gzip", topics -> topics.settings("t").compressionLevels().gzip());
        SEEN.put("lz4", topics -> topics.settings("t").compressionLevels().lz4());
        SEEN.put("zstd", topics -> topics.settings("t").compressionLevels().zstd());
        SEEN.put("replicas in sync", topics -> topics.settings("t").minInsyncReplicas().forReplicas(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "compression.gzip.level; 7; gzip; 7",
        "compression.lz4.level; 8; lz4; 8",
        "compression.type; zstd; compression; ZSTD",
        "compression.zstd.level; 9; zstd; 9",
        "log.cleaner.delete.retention.ms; 5; tombstones stay ms; 5",
        "log.cleaner.max.compaction.lag.ms; 6; most compaction lag ms; 6",
        "log.cleaner.min.cleanable.ratio; 0.7; cleanable ratio; 0.7",
        "log.cleaner.min.compaction.lag.ms; 8; least compaction lag ms; 8",
        "log.cleanup.policy; compact; compacts; true",
        "log.flush.interval.messages; 9; flush messages; 9",
        "log.flush.interval.ms; 10; flush ms; 10",
        "log.flush.scheduler.interval.ms; 11; flush ms; 11",
        "log.index.interval.bytes; 12; index interval bytes; 12",
        "log.index.size.max.bytes; 13; segment index bytes; 13",
        "log.message.timestamp.after.max.ms; 14; timestamps after ms; 14",
        "log.message.timestamp.before.max.ms; 15; timestamps before ms; 15",
        "log.message.timestamp.type; LogAppendTime; timestamps; LOG_APPEND_TIME",
        "log.retention.bytes; 16; retention bytes; 16",
        "log.retention.hours; 2; retention ms; 7200000",
        "log.retention.minutes; 3; retention ms; 180000",
        "log.retention.ms; 17; retention ms; 17",
        "log.roll.hours; 4; segment ms; 14400000",
        "log.roll.jitter.hours; 5; segment jitter ms; 18000000",
        "log.roll.jitter.ms; 18; segment jitter ms; 18",
        "log.roll.ms; 19; segment ms; 19",
        "log.segment.bytes; 2000000; segment bytes; 2000000",
        "log.segment.delete.delay.ms; 20; file delete delay ms; 20",
        "max.decompressed.message.bytes; 21; record bytes; 21",
        "message.max.bytes; 21; batch bytes; 21",
        "min.insync.replicas; 2; replicas in sync; 2",
        "producer.id.expiration.ms; 22; producers stay ms; 22",
    })
    void aTopicWithoutSettingsHasTheBrokersDefaults(String key, String value, String seen, String expected) {
        Map<String, String> before = look(List.of());
        Map<String, String> after = look(List.of(new ConfigEntry(key, value, "test")));
        assertNotEquals(before.get(seen), after.get(seen));
        assertEquals(expected, after.get(seen));
        after.keySet().stream().filter(name -> !name.equals(seen) && !goesWith(seen, name))
                .forEach(name -> assertEquals(before.get(name), after.get(name), name));
    }

    /** The cleanup policy changes three observed values. */
    private static boolean goesWith(String seen, String other) {
        return seen.equals("compacts") && (other.equals("deletes") || other.equals("keys required"));
    }

    private static Map<String, String> look(List<ConfigEntry> settings) {
        List<ConfigEntry> all = new ArrayList<>(StandaloneDefaults.entries());
        all.addAll(settings);
        ImageTopicConfigs topics = new ImageTopicConfigs(NodeConfig.of(Config.of(all)), () -> MetadataImage.EMPTY);
        Map<String, String> seen = new LinkedHashMap<>();
        SEEN.forEach((name, look) -> seen.put(name, String.valueOf(look.apply(topics))));
        return seen;
    }
}
