package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.logging.CollectedLog;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Corrupt files are repaired if that is safe. Otherwise the error names them. */
class CorruptDirectoryTest extends SingleNodeTest {

    private static final int BATCHES = 50;
    private static final int PARTITIONS = 2;
    private static final String FIRST = "00000000000000000000";

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("log.index.interval.bytes", "100");
    }

    private void produceAndStop() {
        createTopic("t", PARTITIONS, "flush.messages", "1", "retention.ms", "-1");
        for (int i = 0; i < BATCHES; i++) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                assertEquals(0, DataPath.produce(client, "t", partition, DataPath.batch(2)).errorCode());
            }
        }
        cluster.runFor(Duration.ofSeconds(70));
        node.stop();
        assertEquals(0, node.exitStatus());
    }

    /** Changes every byte. */
    private void corrupt(String file) {
        int size = node.disk().content(file).length;
        assertTrue(size > 0, file + " is empty");
        for (int i = 0; i < size; i++) {
            node.disk().media().corrupt(file, i, 0xA5);
        }
    }

    private void assertServes(int partition) {
        var found = DataPath.fetch(client, "t", partition, 0);
        assertEquals(0, found.errorCode(), "partition " + partition);
        assertEquals(0, found.logStartOffset());
        assertEquals(2 * BATCHES, found.highWatermark());
        assertEquals(BATCHES, DataPath.baseOffsets(found).size());
        assertEquals(2 * 20, DataPath.baseOffsets(DataPath.fetch(client, "t", partition, 41)).get(0));
        assertEquals(0, DataPath.produce(client, "t", partition, DataPath.batch(2)).errorCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/data/bootstrap.checkpoint",
        "/data/t-0/" + FIRST + ".index", "/data/t-0/" + FIRST + ".timeindex",
        "/data/t-0/00000000000000000100.snapshot", "/data/recovery-point-offset-checkpoint",
        "/data/log-start-offset-checkpoint", "/data/replication-offset-checkpoint", "/data/.kafka_cleanshutdown",
        "/data/t-0/leader-epoch-checkpoint"})
    void rebuildsRecoverableFiles(String file) {
        produceAndStop();
        corrupt(file);
        startAgain();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertServes(partition);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/data/meta.properties", "/data/__cluster_metadata-0/quorum-state",
        "/data/__cluster_metadata-0/00000000000000000000-0000000000.checkpoint"})
    void aCorruptIdentityFilePreventsTheStart(String file) {
        produceAndStop();
        corrupt(file);
        assertFalse(tryStartAgain(), file);
        assertNotEquals(0, node.exitStatus());
        assertTrue(node.exitReason().contains(file), node.exitReason());
        corrupt(file);
        startAgain();
        assertServes(0);
    }

    @Test
    void aLogWhoseTopicIdIsCorruptIsQuarantined() {
        cluster.allowDataLoss();
        produceAndStop();
        corrupt("/data/t-0/partition.metadata");
        startAgain();
        assertServes(1);
        assertEquals(0, DataPath.fetch(client, "t", 0, 0).highWatermark());
        assertTrue(node.disk().names("/data", true).stream().anyMatch(name -> name.contains(".t-0+no-topic-id-")));
    }

    @Test
    void corruptRecordsAreNotServedAndAllOthersAre() {
        cluster.allowUnavailable("t");
        produceAndStop();
        node.disk().media().rot("/data/t-0/" + FIRST + ".log", 200, 0x01);
        startAgain();
        assertServes(1);
        assertEquals(0, DataPath.produce(client, "t", 0, DataPath.batch(2)).errorCode());
        assertEquals(2 * BATCHES + 2, DataPath.fetch(client, "t", 0, 0).highWatermark());
    }

    @Test
    void corruptMetadataIsNotTruncated() {
        produceAndStop();
        String log = "/data/__cluster_metadata-0/" + FIRST + ".log";
        int middle = node.disk().content(log).length / 3;
        node.disk().media().corrupt(log, middle, 0x01);
        assertFalse(tryStartAgain());
        assertNotEquals(0, node.exitStatus());
        assertTrue(node.exitReason().contains("/data/__cluster_metadata-0"), node.exitReason());
        node.disk().media().corrupt(log, middle, 0x01);
        startAgain();
        assertServes(0);
    }

    @Test
    void anotherNodesDirectoryIsRejected() {
        produceAndStop();
        node.config("node.id", "2");
        assertFalse(tryStartAgain());
        assertEquals(2, node.exitStatus());
        assertTrue(node.exitReason().contains("/data") && node.exitReason().contains("node 1"),
                node.exitReason());
        node.config("node.id", "1");
        startAgain();
        assertServes(0);
    }

    @Test
    void aFetchBehindACorruptBatchFailsAndIsCounted() {
        corruptTheFirstBatch();
        assertEquals(ErrorCode.CORRUPT_MESSAGE.code(), DataPath.fetch(client, "t", 0, 4).errorCode());
        assertEquals(1, node.metrics().get("kafka.server:type=BrokerTopicMetrics,name=FailedFetchRequestsPerSec"));
    }

    @Test
    void retriedFetchesBehindACorruptBatchAreLoggedOnce() {
        corruptTheFirstBatch();
        try (CollectedLog log = new CollectedLog("PartitionLookup")) {
            for (int i = 0; i < 3; i++) {
                DataPath.fetch(client, "t", 0, 4);
            }
            assertEquals(1, log.lines().size(), log.lines()::toString);
        }
    }

    /** Moves the last offset of the first batch into the second one. */
    private void corruptTheFirstBatch() {
        cluster.allowUnavailable("t");
        createTopic("t", 1);
        for (int i = 0; i < 3; i++) {
            DataPath.produce(client, "t", 0, DataPath.batch(2));
        }
        node.disk().media().rot("/data/t-0/" + FIRST + ".log", 11, 0x04);
    }
}
