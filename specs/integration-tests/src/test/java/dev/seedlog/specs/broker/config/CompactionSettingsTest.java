package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.specs.broker.Texts;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The time of a compaction, and its result. */
class CompactionSettingsTest extends SingleNodeTest {

    private static final int RECORDS = 40;
    private static final int FEW = 10;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("log.cleaner.backoff.ms", "200");
    }

    /** Creates a topic with {@link #RECORDS} records of four keys. The last key ends with a tombstone. */
    private void fill(String topic, String... configs) {
        String[] all = java.util.Arrays.copyOf(configs, configs.length + 2);
        all[configs.length] = "internal.segment.bytes";
        all[configs.length + 1] = "200";
        createTopic(topic, 1, all);
        put(topic, RECORDS);
    }

    private void put(String topic, int records) {
        long now = nowMs();
        for (int i = 0; i < records; i++) {
            assertEquals(0, DataPath.produce(client, topic, 0,
                    Texts.keyed(now, "key " + i % 4, i % 4 == 3 ? null : "value " + i)).errorCode());
        }
    }

    private long nowMs() {
        if (describe("clock", "message.timestamp.type") == null) {
            createTopic("clock", 1, "message.timestamp.type", "LogAppendTime");
        }
        return DataPath.produce(client, "clock", 0, DataPath.batch(1)).logAppendTimeMs();
    }

    private int left(String topic) {
        return Texts.count(client, topic);
    }

    @Test
    void compactsOnlyTopicsWithTheCompactPolicy() {
        fill("compacted", "cleanup.policy", "compact");
        fill("deleted", "cleanup.policy", "delete");
        cluster.runFor(Duration.ofSeconds(3));
        assertTrue(left("compacted") < FEW, left("compacted") + " are left");
        assertEquals(RECORDS, left("deleted"));
    }

    @Test
    void compactsLogsAboveTheDirtyRatio() {
        fill("soon", "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01");
        fill("late", "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.95");
        cluster.runFor(Duration.ofSeconds(3));
        put("soon", RECORDS / 2);
        put("late", RECORDS / 2);
        cluster.runFor(Duration.ofSeconds(3));
        assertTrue(left("soon") < FEW, left("soon") + " are left");
        assertTrue(left("late") > RECORDS / 2, left("late") + " are left");
    }

    @Test
    void doesNotCompactRecordsBeforeTheMinimumLag() {
        fill("young", "cleanup.policy", "compact", "min.compaction.lag.ms", "10000");
        cluster.runFor(Duration.ofSeconds(5));
        assertEquals(RECORDS, left("young"));
        cluster.runFor(Duration.ofSeconds(8));
        assertTrue(left("young") < FEW, left("young") + " are left");
    }

    @Test
    void compactsRecordsAfterTheMaximumLag() {
        fill("bounded", "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "1", "max.compaction.lag.ms",
                "6000");
        cluster.runFor(Duration.ofSeconds(4));
        assertEquals(RECORDS, left("bounded"));
        cluster.runFor(Duration.ofSeconds(5));
        assertTrue(left("bounded") < FEW, left("bounded") + " are left");
    }

    @Test
    void keepsTombstonesForTheirRetention() {
        // The oracle does not know that tombstones expire.
        cluster.allowDataLoss();
        fill("kept", "cleanup.policy", "compact", "delete.retention.ms", "100000", "min.cleanable.dirty.ratio", "0");
        fill("gone", "cleanup.policy", "compact", "delete.retention.ms", "1000", "min.cleanable.dirty.ratio", "0");
        for (int i = 0; i < 3; i++) {
            cluster.runFor(Duration.ofSeconds(3));
            // New records cause another compaction.
            for (String topic : new String[] {"kept", "gone"}) {
                DataPath.produce(client, topic, 0, Texts.keyed(nowMs(), "key 0", "value"));
                DataPath.produce(client, topic, 0, Texts.keyed(nowMs(), "key 0", "value"));
            }
        }
        cluster.runFor(Duration.ofSeconds(3));
        assertEquals(left("gone") + 1, left("kept"));
    }
}
