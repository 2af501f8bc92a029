package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.simworld.SimDisk;
import dev.seedlog.specs.broker.BrokerTest;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SimNodeWorld;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The first segments of a log or the file with its topic id are missing: an operator deleted them, a power cut removed
 * their names, or the checkpoints that explain it are lost. No readable record is deleted.
 */
class MissingFirstSegmentTest extends BrokerTest {

    private static final String LOG = "/data/t-0";
    private static final int BATCHES = 40;

    @Override
    protected Map<String, String> config() {
        // Only DeleteRecords advances the log start offset, not the age of records.
        return Map.of("log.retention.ms", "-1");
    }

    private SimDisk disk() {
        return ((SimNodeWorld.Node) node()).process().disk();
    }

    private List<String> segments() {
        return disk().names(LOG, false).stream().filter(name -> name.endsWith(".log")).toList();
    }

    private void produce() {
        createTopic("t", 1, "internal.segment.bytes", "1024");
        for (int i = 0; i < BATCHES; i++) {
            assertEquals(0, DataPath.produce(client(), "t", 0, DataPath.batch(2)).errorCode());
        }
        assertTrue(segments().size() > 2, segments().toString());
    }

    private void kill() {
        ((SimNodeWorld.Node) node()).process().kill();
    }

    /** Checks that the first segments are missing, and that all other records are served. */
    private void assertServedFrom(long start) {
        var found = DataPath.fetch(client(), "t", 0, start);
        assertEquals(0, found.errorCode());
        assertEquals(start, found.logStartOffset());
        assertEquals(2 * BATCHES, found.highWatermark());
        assertEquals(start, DataPath.baseOffsets(found).get(0));
        assertEquals(2 * BATCHES, DataPath.produce(client(), "t", 0, DataPath.batch(2)).baseOffset());
    }

    private long secondSegment() {
        return LogFileNames.offsetOf(segments().get(1));
    }

    @Test
    void servesALogWithoutItsFirstSegment() {
        produce();
        kill();
        long start = secondSegment();
        disk().lose(LOG + "/" + segments().get(0));
        startAgain();
        assertServedFrom(start);
    }

    @Test
    void aLogWithoutItsTopicIdIsSetAsideAndTheTopicIsEmpty() {
        produce();
        kill();
        assertSetAsideWithoutItsTopicId();
    }

    @Test
    void aLogThatWasFlushedIsSetAsideWithoutItsTopicIdToo() {
        produce();
        world().runFor(70_000_000_000L);
        kill();
        assertSetAsideWithoutItsTopicId();
    }

    private void assertSetAsideWithoutItsTopicId() {
        List<String> segments = segments();
        disk().lose(LOG + "/partition.metadata");
        startAgain();
        assertEquals(0, DataPath.fetch(client(), "t", 0, 0).highWatermark());
        assertEquals(0, DataPath.produce(client(), "t", 0, DataPath.batch(2)).baseOffset());
        List<String> strays = disk().names("/data", true).stream().filter(name -> name.endsWith("-stray")).toList();
        assertEquals(1, strays.size());
        assertTrue(strays.get(0).startsWith("t-0.no-topic-id-"), strays.get(0));
        assertTrue(disk().names("/data/" + strays.get(0), false).containsAll(segments));
    }

    @Test
    void flushesFilesLeftInThePageCacheByAKill() {
        createTopic("t", 1, "flush.messages", "1");
        kill();
        startAgain();
        assertEquals(0, DataPath.produce(client(), "t", 0, DataPath.batch(2)).errorCode());
        world().runFor(1_000_000_000L);
        String metadata = LOG + "/partition.metadata";
        assertArrayEquals(disk().content(metadata), disk().durableContent(metadata));
    }

    @Test
    void aLogThatWasFlushedIsServedFromItsSecondSegmentToo() {
        produce();
        world().runFor(70_000_000_000L);
        kill();
        long start = secondSegment();
        disk().lose(LOG + "/" + segments().get(0));
        startAgain();
        assertServedFrom(start);
    }

    @Test
    void withoutCheckpointsNothingIsRemoved() {
        produce();
        kill();
        long start = secondSegment();
        disk().lose(LOG + "/" + segments().get(0));
        disk().lose("/data/recovery-point-offset-checkpoint");
        disk().lose("/data/log-start-offset-checkpoint");
        startAgain();
        assertServedFrom(start);
    }

    @Test
    void anEmptyCheckpointIsNoCheckpoint() {
        produce();
        kill();
        long start = secondSegment();
        disk().lose(LOG + "/" + segments().get(0));
        disk().empty("/data/recovery-point-offset-checkpoint");
        disk().empty("/data/log-start-offset-checkpoint");
        startAgain();
        assertServedFrom(start);
    }
}
