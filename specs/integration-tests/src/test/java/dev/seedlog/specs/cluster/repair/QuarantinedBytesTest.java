package dev.seedlog.specs.cluster.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.extension.BrokerStatus;
import dev.seedlog.wire.extension.BrokerStatusWantedField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.message.DescribeLogDirsRequest;
import dev.seedlog.wire.message.DescribeLogDirsResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A broker measures its quarantined bytes, and deletes only files whose records it has fetched again. The log has 20
 * batches of one record, five in each segment. The oracle checks each file that a broker takes for refetched.
 */
class QuarantinedBytesTest {

    private static final String LOG = "/data/orders-0";
    private static final String LIMIT = "seedlog.quarantine.max.bytes";
    private static final String QUARANTINED = "kafka.log:type=LogManager,name=QuarantinedBytes";
    private static final String REFETCHED = "kafka.log:type=LogManager,name=QuarantinedRefetchedBytes";
    private static final Duration SEVERAL_ROUNDS = Duration.ofSeconds(25);
    private static final Duration DELETION_AND_MEASUREMENT = Duration.ofSeconds(130);
    private static final int BATCHES = 20;
    private static final int SEGMENT_BATCHES = 5;
    private static final int IN_BASE_OFFSET = 7;
    private static final int IN_LENGTH = 11;
    private static final int IN_LEADER_EPOCH = 15;
    private static final int IN_RECORD = 75;

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).roles("broker", "broker", "controller")
            .config("log.roll.ms", String.valueOf(SEGMENT_BATCHES - 1)).config("seedlog.scrub.pause.ms", "1000")
            .config("seedlog.shards", "2").config(LIMIT, "0").build();

    private TopicClient topic;
    private long batchBytes;

    private void start() {
        cluster.start();
        topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2).configs(Map.of(
                "min.insync.replicas", "1", "retention.ms", "-1", "unclean.leader.election.enable", "true")));
        topic.produceAll(1, BATCHES);
        cluster.runFor(Duration.ofSeconds(6));
        batchBytes = disk(1).size(segmentOf(0)) / SEGMENT_BATCHES;
    }

    private SimDisk disk(int broker) {
        return cluster.node(broker).disk();
    }

    private static String segmentOf(int offset) {
        return LogFileNames.file(LOG, offset - offset % SEGMENT_BATCHES, LogFileNames.LOG);
    }

    private void flip(int broker, int offset, int positionInBatch) {
        disk(broker).media().rot(segmentOf(offset), offset % SEGMENT_BATCHES * batchBytes + positionInBatch, 0x10);
    }

    private void startAgain(int broker) {
        cluster.node(broker).start();
        cluster.awaitServing();
    }

    /**
     * Broker 2 loses its first two segments. Without their leader epochs it cannot restore the segments in place, so it
     * quarantines the last two segments and fetches them again.
     */
    private void loseSegments() {
        cluster.node(2).stop();
        disk(2).lose(LOG + "/" + LogFileNames.LEADER_EPOCHS);
        disk(2).lose(segmentOf(0));
        disk(2).lose(segmentOf(SEGMENT_BATCHES));
        startAgain(2);
        cluster.stepUntil("the later segments are set aside", () -> !files(2).isEmpty());
    }

    private List<String> files(int broker) {
        return disk(broker).names(LOG, false).stream().filter(name -> name.endsWith(LogFileNames.STRAY)).toList();
    }

    private void expectQuarantined(int broker, int batches, int refetchedBatches) {
        cluster.runFor(SEVERAL_ROUNDS);
        assertEquals(batches * batchBytes,
                files(broker).stream().mapToLong(name -> disk(broker).size(LOG + "/" + name)).sum());
        assertEquals(batches * batchBytes, cluster.node(broker).metric(QUARANTINED));
        assertEquals(refetchedBatches * batchBytes, cluster.node(broker).metric(REFETCHED));
        DescribeLogDirsResponse response = cluster.node(broker).call(Api.DESCRIBE_LOG_DIRS, 4,
                DescribeLogDirsRequest.builder().unknownTaggedFields(Extension.fields(new BrokerStatusWantedField()))
                        .build(),
                DescribeLogDirsResponse::read);
        assertEquals(batches * batchBytes, BrokerStatus.in(response).quarantinedBytes());
    }

    private void restartWithLimit(int broker, long batches) {
        cluster.node(broker).stop();
        cluster.node(broker).config(LIMIT, String.valueOf(batches * batchBytes));
        startAgain(broker);
    }

    @Test
    void refetchedFilesAboveTheLimitAreDeleted() {
        start();
        restartWithLimit(2, SEGMENT_BATCHES + 1);
        loseSegments();
        expectQuarantined(2, SEGMENT_BATCHES, SEGMENT_BATCHES);

        flip(2, 1, IN_RECORD);
        expectQuarantined(2, SEGMENT_BATCHES + 1, SEGMENT_BATCHES + 1);
        flip(2, 2, IN_RECORD);
        expectQuarantined(2, SEGMENT_BATCHES + 1, SEGMENT_BATCHES + 1);

        restartWithLimit(2, 0);
        expectQuarantined(2, 0, 0);
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    /** Broker 1 loses three batches. The new leader writes other records at the same offsets, and commits them. */
    private void diverge() {
        cluster.allowDataLoss();
        start();
        cluster.node(2).stop();
        topic.produceAll(1, 3);
        cluster.node(1).stop();
        startAgain(2);
        cluster.awaitLeader("orders", 0, 2);
        topic.produceAll(2, SEGMENT_BATCHES);
        startAgain(1);
    }

    @Test
    void aDivergedTailOutlivesTheReassignmentOfItsReplica() {
        diverge();
        expectQuarantined(1, 3, 0);

        cluster.call(PlacementCalls.reassign(new TopicPartition("orders", 0), List.of(2)));
        cluster.runFor(DELETION_AND_MEASUREMENT);
        assertFalse(disk(1).isDirectory(LOG));
        assertEquals(3 * batchBytes + PartitionMetadata.encode(topic.id()).length, cluster.node(1).metric(QUARANTINED));
        cluster.call(TopicCalls.delete("orders"));
        cluster.runFor(DELETION_AND_MEASUREMENT);
        assertEquals(0, cluster.node(1).metric(QUARANTINED));
    }

    @Test
    void aDivergedTailIsDeletedWithItsTopic() {
        diverge();
        expectQuarantined(1, 3, 0);

        cluster.call(TopicCalls.delete("orders"));
        cluster.runFor(DELETION_AND_MEASUREMENT);
        assertEquals(List.of(), disk(1).names("/data", true).stream().filter(name -> name.contains("orders")).toList());
    }

    @Test
    void aDivergedTailStaysUntilTheOperatorDeletesIt() {
        diverge();
        expectQuarantined(1, 3, 0);

        restartWithLimit(1, 0);
        expectQuarantined(1, 3, 0);

        files(1).forEach(name -> disk(1).lose(LOG + "/" + name));
        expectQuarantined(1, 0, 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {IN_BASE_OFFSET, IN_LENGTH, IN_LEADER_EPOCH})
    void aBatchWithACorruptHeaderStays(int positionInBatch) {
        start();
        flip(2, SEGMENT_BATCHES, positionInBatch);
        cluster.awaitUntil("the batch is set aside", () -> !files(2).isEmpty());
        List<String> quarantine = files(2);

        cluster.runFor(SEVERAL_ROUNDS);
        assertEquals(quarantine, files(2));
    }

    @Test
    void filesStayUntilTheirRecordsAreFetchedAgain() {
        start();
        loseSegments();
        cluster.node(1).pause();
        cluster.runFor(Duration.ofSeconds(3));
        assertEquals(2, files(2).size());

        cluster.node(1).resume();
        expectQuarantined(2, 0, 0);
    }

    /** The name of a file proves nothing: the only other replica is gone when the limit is lowered. */
    @Test
    void aRefetchedFileStaysIfTheLogHasLostItsRecordsSince() {
        cluster.allowDataLoss().allowUnavailable("orders");
        start();
        restartWithLimit(2, BATCHES);
        loseSegments();
        expectQuarantined(2, 2 * SEGMENT_BATCHES, 2 * SEGMENT_BATCHES);

        cluster.node(1).stop();
        flip(2, 12, IN_RECORD);
        restartWithLimit(2, 0);
        cluster.runFor(SEVERAL_ROUNDS);
        assertTrue(files(2).stream().anyMatch(name -> LogFileNames.offsetOf(name) == 10));
    }

    @Test
    void theOnlyIntactCopyInARefetchedFileSurvivesAReassignment() {
        cluster.allowDataLoss().allowUnavailable("orders");
        start();
        restartWithLimit(2, BATCHES);
        loseSegments();
        expectQuarantined(2, 2 * SEGMENT_BATCHES, 2 * SEGMENT_BATCHES);
        List<String> refetched = files(2);

        flip(1, 12, IN_RECORD);
        flip(2, 12, IN_RECORD);
        cluster.call(PlacementCalls.reassign(new TopicPartition("orders", 0), List.of(1)));
        cluster.runFor(Duration.ofSeconds(70));
        assertTrue(disk(2).names("/data", true).stream().filter(name -> name.endsWith(LogFileNames.STRAY))
                .anyMatch(name -> disk(2).names("/data/" + name, false).containsAll(refetched)));
    }

    /** The power fails a little later each time, until the files are deleted before it. */
    @Test
    void aRestartedBrokerContinuesToApplyTheLimit() {
        start();
        loseSegments();
        for (long millis = 1; !files(2).isEmpty(); millis *= 2) {
            assertTrue(millis < SEVERAL_ROUNDS.toMillis(), () -> files(2) + " stay");
            cluster.runFor(Duration.ofMillis(millis));
            cluster.node(2).powerCut();
            startAgain(2);
            cluster.runFor(Duration.ofMillis(millis));
        }
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    @Test
    void anIntactLogThatIsQuarantinedCountsAndStays() {
        start();
        cluster.node(2).stop();
        disk(2).overwrite(LOG + "/" + LogFileNames.PARTITION_METADATA,
                "version: 0\ntopic_id: o1tK988WlTsr8NeV9q_7Fw\n".getBytes(UTF_8));
        disk(2).lose(LOG + "/" + LogFileNames.INVENTORY);
        startAgain(2);
        cluster.awaitIsr("orders", 0, List.of(1, 2));

        cluster.runFor(Duration.ofSeconds(70));
        assertTrue(cluster.node(2).metric(QUARANTINED) >= BATCHES * batchBytes);
        assertEquals(0, cluster.node(2).metric(REFETCHED));
    }
}
