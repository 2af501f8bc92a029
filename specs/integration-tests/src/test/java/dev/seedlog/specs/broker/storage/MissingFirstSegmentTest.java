package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The first segments of a log or the file with its topic id are missing: an operator deleted them, a power cut removed
 * their names, or the checkpoints that explain it are lost. No readable record is deleted.
 */
class MissingFirstSegmentTest extends SingleNodeTest {

    private static final String LOG = "/data/t-0";
    private static final int BATCHES = 40;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        // Only DeleteRecords advances the log start offset, not the age of records.
        builder.config("log.retention.ms", "-1");
    }

    private List<String> segments() {
        return node.disk().names(LOG, false).stream().filter(name -> name.endsWith(".log")).toList();
    }

    private void produce() {
        createTopic("t", 1, "internal.segment.bytes", "1024");
        for (int i = 0; i < BATCHES; i++) {
            assertEquals(0, DataPath.produce(client, "t", 0, DataPath.batch(2)).errorCode());
        }
        assertTrue(segments().size() > 2, segments().toString());
    }

    /** Checks that the first segments are missing, and that all other records are served. */
    private void assertServedFrom(long start) {
        var found = DataPath.fetch(client, "t", 0, start);
        assertEquals(0, found.errorCode());
        assertEquals(start, found.logStartOffset());
        assertEquals(2 * BATCHES, found.highWatermark());
        assertEquals(start, DataPath.baseOffsets(found).get(0));
        assertEquals(2 * BATCHES, DataPath.produce(client, "t", 0, DataPath.batch(2)).baseOffset());
    }

    private long secondSegment() {
        return LogFileNames.offsetOf(segments().get(1));
    }

    @Test
    void servesALogWithoutItsFirstSegment() {
        produce();
        node.kill();
        long start = secondSegment();
        cluster.allowDataLoss();
        node.disk().lose(LOG + "/" + segments().get(0));
        startAgain();
        assertServedFrom(start);
    }

    @Test
    void aLogWithoutItsTopicIdIsQuarantinedAndTheTopicIsEmpty() {
        produce();
        node.kill();
        assertQuarantinedWithoutItsTopicId();
    }

    @Test
    void aLogThatWasFlushedIsQuarantinedWithoutItsTopicIdToo() {
        produce();
        cluster.runFor(Duration.ofSeconds(70));
        node.kill();
        assertQuarantinedWithoutItsTopicId();
    }

    private void assertQuarantinedWithoutItsTopicId() {
        List<String> segments = segments();
        cluster.allowDataLoss();
        node.disk().lose(LOG + "/partition.metadata");
        startAgain();
        assertEquals(0, DataPath.fetch(client, "t", 0, 0).highWatermark());
        assertEquals(0, DataPath.produce(client, "t", 0, DataPath.batch(2)).baseOffset());
        List<String> strays =
                node.disk().names("/data", true).stream().filter(name -> name.endsWith("-stray")).toList();
        assertEquals(1, strays.size());
        assertTrue(strays.get(0).startsWith("__cluster_metadata-0.t-0+no-topic-id-"), strays.get(0));
        assertTrue(node.disk().names("/data/" + strays.get(0), false).containsAll(segments));
    }

    @Test
    void flushesFilesLeftInThePageCacheByAKill() {
        createTopic("t", 1, "flush.messages", "1");
        node.kill();
        startAgain();
        assertEquals(0, DataPath.produce(client, "t", 0, DataPath.batch(2)).errorCode());
        cluster.runFor(Duration.ofSeconds(1));
        String metadata = LOG + "/partition.metadata";
        assertArrayEquals(node.disk().content(metadata), node.disk().durableContent(metadata));
    }

    @Test
    void aLogThatWasFlushedIsServedFromItsSecondSegmentToo() {
        produce();
        cluster.runFor(Duration.ofSeconds(70));
        node.kill();
        long start = secondSegment();
        cluster.allowDataLoss();
        node.disk().lose(LOG + "/" + segments().get(0));
        startAgain();
        assertServedFrom(start);
    }

    @Test
    void withoutCheckpointsNothingIsRemoved() {
        produce();
        node.kill();
        long start = secondSegment();
        cluster.allowDataLoss();
        node.disk().lose(LOG + "/" + segments().get(0));
        node.disk().lose("/data/recovery-point-offset-checkpoint");
        node.disk().lose("/data/log-start-offset-checkpoint");
        startAgain();
        assertServedFrom(start);
    }

    @Test
    void anEmptyCheckpointIsNoCheckpoint() {
        produce();
        node.kill();
        long start = secondSegment();
        cluster.allowDataLoss();
        node.disk().lose(LOG + "/" + segments().get(0));
        node.disk().empty("/data/recovery-point-offset-checkpoint");
        node.disk().empty("/data/log-start-offset-checkpoint");
        startAgain();
        assertServedFrom(start);
    }
}
