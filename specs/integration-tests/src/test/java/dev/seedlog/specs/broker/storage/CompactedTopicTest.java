package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ProduceResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A topic is compacted while its node is killed and loses power. */
class CompactedTopicTest extends SingleNodeTest {

    private static final String TOPIC = "table";
    private static final int LIVES = 12;
    private static final int BATCHES = 60;
    private static final int KEYS = 20;

    private final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final BatchBuilder builder = new BatchBuilder(codecs, CompressionLevels.DEFAULT);
    private final RecordReader reader = new RecordReader(codecs, 1 << 20);
    private final Map<String, String> newest = new TreeMap<>();
    private long recordsRead;
    private long end;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("log.cleaner.backoff.ms", "200")
                .config("seedlog.fsync.acks", "true")
                .config("metadata.log.max.record.bytes.between.snapshots", "5000");
    }

    /**
     * Logs are recovered with the configurations of their topics. With the metadata of the last snapshot alone, the
     * node would treat the gaps of compaction as lost records and truncate the log.
     */
    @Test
    void aTopicThatIsNewerThanTheLastSnapshotIsRecoveredAsACompactedOne() {
        createTopic("filler", 100);
        cluster.runFor(Duration.ofSeconds(1));
        createTopic(TOPIC, 1, "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01",
                "internal.segment.bytes", "700", "file.delete.delay.ms", "100");
        assertTrue(node.disk().names("/data/__cluster_metadata-0", false).stream()
                .anyMatch(name -> name.endsWith(".checkpoint") && !name.startsWith("00000000000000000000-")),
                "there is no snapshot");
        for (int i = 0; i < BATCHES; i++) {
            put("k" + i % KEYS, "value " + i);
        }
        cluster.runFor(Duration.ofSeconds(3));
        node.kill();
        node.disk().lose("/data/cleaner-offset-checkpoint");
        startAgain();
        assertEquals(newest, read());
    }

    @Test
    void everyAcknowledgedValueThatIsTheNewestOfItsKeyIsThere() {
        createTopic(TOPIC, 1, "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01",
                "internal.segment.bytes", "700", "file.delete.delay.ms", "100", "delete.retention.ms", "0");
        int written = 0;
        for (int life = 0; life < LIVES; life++) {
            for (int batch = 0; batch < BATCHES; batch++) {
                String key = "k" + (batch * 7 + life) % KEYS;
                put(key, batch % 9 == 8 ? null : "value " + written);
                written++;
            }
            // Kills the node within a compaction, at another time in each run.
            cluster.runFor(Duration.ofNanos(200_000_000L + life * 3_100_000L));
            if (life % 2 == 0) {
                node.kill();
            } else {
                node.powerCut();
            }
            node.awaitExit();
            startAgain();
            assertEquals(newest, read());
        }
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(newest, read());
        assertTrue(recordsRead < written / 4, recordsRead + " of " + written + " records are left");
    }

    private void put(String key, String value) {
        builder.begin(0, Compression.NONE).append(DataPath.NOW, slice(key), value == null ? null : slice(value));
        ProduceResponse.PartitionProduceResponse response =
                DataPath.produce(client, TOPIC, 0, builder.build().toByteArray());
        assertEquals(0, response.errorCode());
        end = response.baseOffset() + 1;
        newest.put(key, value);
        if (value == null) {
            newest.remove(key);
        }
    }

    private static BufferSlice slice(String text) {
        return BufferSlice.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private Map<String, String> read() {
        // After a start, records are only committed when they were flushed again.
        for (int i = 0; DataPath.fetch(client, TOPIC, 0, 0).highWatermark() < end; i++) {
            assertTrue(i < 1_000, "nothing is committed");
            cluster.runFor(Duration.ofMillis(1));
        }
        Map<String, String> view = new TreeMap<>();
        recordsRead = 0;
        long offset = 0;
        while (true) {
            FetchResponse.PartitionData found = DataPath.fetch(client, TOPIC, 0, offset);
            assertEquals(0, found.errorCode());
            BufferSlice bytes = found.records() instanceof Payload.Bytes records ? records.slice() : BufferSlice.EMPTY;
            if (bytes.lengthBytes() == 0) {
                assertEquals(found.highWatermark(), offset);
                return view;
            }
            BatchCursor cursor = new BatchCursor().wrap(bytes.buffer(), bytes.offset(), bytes.lengthBytes());
            while (cursor.next() == BatchCursor.Step.BATCH) {
                assertTrue(cursor.batch().isCrcValid());
                offset = cursor.batch().nextOffset();
                for (reader.wrap(cursor.batch()); reader.next(); recordsRead++) {
                    String key = text(reader.key());
                    if (reader.hasValue()) {
                        view.put(key, text(reader.value()));
                    } else {
                        view.remove(key);
                    }
                }
            }
        }
    }

    private static String text(BufferSlice slice) {
        return new String(slice.toByteArray(), StandardCharsets.UTF_8);
    }
}
