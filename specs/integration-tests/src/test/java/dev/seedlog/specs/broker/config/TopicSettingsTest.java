package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.specs.broker.Texts;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** The effect of each topic setting on the log: two topics differ in one setting, and in their files on the disk. */
class TopicSettingsTest extends SingleNodeTest {

    private static final int PARTITIONS = 40;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("log.retention.check.interval.ms", "500")
                .config("log.cleaner.backoff.ms", "200");
    }

    private List<String> files(String topic, int partition, String ending) {
        return node.disk().names("/data/" + topic + "-" + partition, false).stream()
                .filter(name -> name.endsWith(ending))
                .toList();
    }

    private int segments(String topic) {
        return files(topic, 0, ".log").size();
    }

    private long start(String topic) {
        return DataPath.listOffset(client, 7, topic, -2).offset();
    }

    private long sizeBytes(String topic) {
        return node.disk().size("/data/" + topic + "-0/00000000000000000000.log");
    }

    private int produce(String topic, int partition, long timestampMs, int records, int valueBytes) {
        return DataPath.produce(client, topic, partition,
                DataPath.bytes(Batches.at(timestampMs).records(records, valueBytes))).errorCode();
    }

    private void produceBatches(String topic, int batches) {
        for (int i = 0; i < batches; i++) {
            assertEquals(0, produce(topic, 0, nowMs(), 1, 100));
        }
    }

    /** The node's clock, read from a record of a topic with LogAppendTime. */
    private long nowMs() {
        if (describe("clock", "message.timestamp.type") == null) {
            createTopic("clock", 1, "message.timestamp.type", "LogAppendTime");
        }
        return DataPath.produce(client, "clock", 0, DataPath.batch(1)).logAppendTimeMs();
    }

    @Test
    void rollsSegmentsBySize() {
        createTopic("small", 1, "segment.bytes", "1048576");
        createTopic("large", 1);
        for (String topic : List.of("small", "large")) {
            assertEquals(0, produce(topic, 0, nowMs(), 600, 1_000));
            assertEquals(0, produce(topic, 0, nowMs(), 600, 1_000));
        }
        assertEquals(2, segments("small"));
        assertEquals(1, segments("large"));
    }

    @Test
    void acceptsTheInternalSegmentSize() {
        createTopic("tiny", 1, "internal.segment.bytes", "200");
        produceBatches("tiny", 5);
        assertEquals(5, segments("tiny"));
    }

    @Test
    void rollsSegmentsByTime() {
        createTopic("quick", 1, "segment.ms", "2000");
        createTopic("slow", 1, "segment.ms", "20000");
        for (int i = 0; i < 2; i++) {
            produceBatches("quick", 1);
            produceBatches("slow", 1);
            cluster.runFor(Duration.ofMillis(3_000));
        }
        assertEquals(2, segments("quick"));
        assertEquals(1, segments("slow"));
    }

    @Test
    void partitionsRollAtDifferentTimes() {
        createTopic("spread", PARTITIONS, "segment.ms", "4000", "segment.jitter.ms", "4000");
        createTopic("together", PARTITIONS, "segment.ms", "4000");
        for (int i = 0; i < 2; i++) {
            long now = nowMs();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                assertEquals(0, produce("spread", partition, now, 1, 1));
                assertEquals(0, produce("together", partition, now, 1, 1));
            }
            cluster.runFor(Duration.ofMillis(2_000));
        }
        assertEquals(0, rolled("together"));
        assertTrue(rolled("spread") > 0 && rolled("spread") < PARTITIONS, rolled("spread") + " have rolled");
    }

    private int rolled(String topic) {
        int rolled = 0;
        for (int partition = 0; partition < PARTITIONS; partition++) {
            rolled += files(topic, partition, ".log").size() - 1;
        }
        return rolled;
    }

    @Test
    void aSegmentRollsWhenItsIndexIsFull() {
        createTopic("indexed", 1, "index.interval.bytes", "0", "segment.index.bytes", "32");
        produceBatches("indexed", 20);
        assertTrue(segments("indexed") > 2, segments("indexed") + " segments");
    }

    @Test
    void addsAnIndexEntryPerInterval() {
        createTopic("dense", 1, "index.interval.bytes", "200");
        createTopic("sparse", 1);
        produceBatches("dense", 10);
        produceBatches("sparse", 10);
        // An index is written when its segment is closed.
        restartWith();
        assertTrue(node.disk().size("/data/dense-0/00000000000000000000.index") >= 16);
        assertEquals(0, node.disk().size("/data/sparse-0/00000000000000000000.index"));
    }

    @Test
    void deletesSegmentsByTime() {
        createTopic("short", 1, "retention.ms", "3000", "internal.segment.bytes", "200");
        createTopic("long", 1, "retention.ms", "300000", "internal.segment.bytes", "200");
        produceBatches("short", 5);
        produceBatches("long", 5);
        cluster.runFor(Duration.ofMillis(1_000));
        assertEquals(0, start("short"));
        cluster.runFor(Duration.ofMillis(4_000));
        assertEquals(5, start("short"));
        assertEquals(0, start("long"));
    }

    @Test
    void deletesSegmentsBySize() {
        createTopic("few", 1, "retention.bytes", "400", "internal.segment.bytes", "200");
        createTopic("all", 1, "internal.segment.bytes", "200");
        produceBatches("few", 9);
        produceBatches("all", 9);
        cluster.runFor(Duration.ofMillis(1_500));
        assertTrue(start("few") > 3 && start("few") < 8, "it begins at " + start("few"));
        assertEquals(0, start("all"));
    }

    @Test
    void deletesSegmentFilesAfterTheDelay() {
        createTopic("gone", 1, "retention.bytes", "0", "internal.segment.bytes", "200", "file.delete.delay.ms", "0");
        createTopic("kept", 1, "retention.bytes", "0", "internal.segment.bytes", "200", "file.delete.delay.ms",
                "5000");
        produceBatches("gone", 3);
        produceBatches("kept", 3);
        cluster.runFor(Duration.ofMillis(2_000));
        assertEquals(0, files("gone", 0, ".deleted").size());
        assertTrue(files("kept", 0, ".deleted").size() > 0);
        cluster.runFor(Duration.ofMillis(6_000));
        assertEquals(0, files("kept", 0, ".deleted").size());
    }

    @Test
    void timestampsAreWithinBounds() {
        createTopic("strict", 1, "message.timestamp.before.max.ms", "5000", "message.timestamp.after.max.ms", "7000");
        long now = nowMs();
        assertEquals(ErrorCode.INVALID_TIMESTAMP.code(), produce("strict", 0, now - 6_000, 1, 1));
        assertEquals(ErrorCode.INVALID_TIMESTAMP.code(), produce("strict", 0, now + 8_000, 1, 1));
        assertEquals(0, produce("strict", 0, now - 4_000, 1, 1));
        assertEquals(0, produce("strict", 0, now + 6_000, 1, 1));
    }

    @Test
    void appliesTheGzipLevel() {
        assertStronger("gzip", "compression.gzip.level", "1", "9");
    }

    @Test
    void appliesTheLz4Level() {
        assertStronger("lz4", "compression.lz4.level", "1", "17");
    }

    @Test
    void appliesTheZstdLevel() {
        assertStronger("zstd", "compression.zstd.level", "-5", "19");
    }

    @Test
    void limitsTheDecompressedSizeOfARecord() {
        // Besides its value, this record has six bytes after its length.
        createTopic("limited", 1, "max.decompressed.message.bytes", "56");
        assertEquals(0, produceZeros(Compression.gzip().build(), 50));
        assertEquals(ErrorCode.INVALID_RECORD.code(),
                produceZeros(Compression.gzip().build(), 51));
        assertEquals(0, produceZeros(Compression.NONE, 51));
    }

    private short produceZeros(Compression compression, int count) {
        MemoryRecords batch = MemoryRecords.withRecords(compression, new SimpleRecord(nowMs(), new byte[count]));
        return DataPath.produce(client, "limited", 0, Utils.toArray(batch.buffer())).errorCode();
    }

    private void assertStronger(String codec, String key, String weak, String strong) {
        createTopic("weak", 1, "compression.type", codec, key, weak);
        createTopic("strong", 1, "compression.type", codec, key, strong);
        for (String topic : List.of("weak", "strong")) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < 3_000; i++) {
                text.append((i * 7_919L) % 1_013).append(i % 5 == 0 ? " and " : " or ");
            }
            assertEquals(0, DataPath.produce(client, topic, 0, Texts.batch(nowMs(), text.toString())).errorCode());
        }
        assertTrue(sizeBytes("strong") < sizeBytes("weak"), sizeBytes("strong") + " of " + sizeBytes("weak"));
    }
}
