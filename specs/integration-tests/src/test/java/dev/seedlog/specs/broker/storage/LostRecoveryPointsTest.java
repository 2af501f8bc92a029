package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * The recovery points of a directory are lost, and later its host loses power. The gaps of compaction must not look
 * like lost segments, because recovery would truncate the log there.
 */
class LostRecoveryPointsTest extends SingleNodeTest {

    private static final int KEYS = 10;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("log.cleaner.backoff.ms", "200")
                .config("log.flush.offset.checkpoint.interval.ms", "100");
    }

    @Test
    void aPowerCutTruncatesNoCompactedLog() {
        createTopic("t", 1, "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01", "flush.messages", "1",
                "internal.segment.bytes", "700");
        put("oldest");
        for (int i = 0; i < 6 * KEYS; i++) {
            put("key" + i % KEYS);
        }
        cluster.runFor(Duration.ofSeconds(3));
        node.kill();
        node.disk().lose("/data/recovery-point-offset-checkpoint");
        startAgain();
        cluster.runFor(Duration.ofSeconds(1));
        node.powerCut();
        startAgain();
        assertEquals(1 + 6 * KEYS, DataPath.fetch(client, "t", 0, 0).highWatermark());
    }

    private void put(String key) {
        BufferSlice bytes = BufferSlice.of(key.getBytes(StandardCharsets.UTF_8));
        BatchBuilder batch = new BatchBuilder(new Codecs(CodecInstances.pureJava()), CompressionLevels.DEFAULT);
        batch.begin(0, Compression.NONE).append(DataPath.NOW, bytes, bytes);
        assertEquals(0, DataPath.produce(client, "t", 0, batch.build().toByteArray()).errorCode());
    }
}
