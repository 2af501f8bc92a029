package dev.seedlog.specs.cluster.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.ElectLeadersRequest;
import dev.seedlog.wire.message.ElectLeadersResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replicas that have fewer records than they had, after an operator's mistake. Segments have two records.
 * Broker 3 always runs, and node 4 is the controller.
 */
@Tag("slow")
class IncompleteReplicasTest {

    private static final String LOG = "/data/orders-0";
    private static final String QUARANTINED = "kafka.server:type=ReplicaManager,name=QuarantinedCommittedRecords";
    private static final int NO_LEADER = -1;

    @AutoClose
    private final SimulatedCluster cluster =
            ClusterDriver.simulated(1).roles("broker", "broker", "broker", "controller")
                    .config("log.roll.ms", "1").config("log.retention.ms", "-1").build();

    private Runnable restoreLog;
    private Runnable restoreDisk;

    /** The operator's mistakes on broker 1. */
    enum Mistake {
        EMPTIED_LOG, REMOVED_LOG, FIRST_SEGMENT, MIDDLE_SEGMENT, LAST_SEGMENT, RESTORED_LOG, RESTORED_DISK, NEW_DISK
    }

    private void make(Mistake mistake) {
        switch (mistake) {
            case EMPTIED_LOG -> disk(1).names(LOG, false).forEach(name -> disk(1).lose(LOG + "/" + name));
            case REMOVED_LOG -> disk(1).loseDirectory(LOG);
            case FIRST_SEGMENT -> deleteSegment(0);
            case MIDDLE_SEGMENT -> deleteSegment(2);
            case LAST_SEGMENT -> deleteSegment(segments().size() - 1);
            case RESTORED_LOG -> restoreLog.run();
            case RESTORED_DISK -> restoreDisk.run();
            case NEW_DISK -> cluster.node(1).loseDisk();
        }
    }

    private List<String> segments() {
        return disk(1).names(LOG, false).stream().filter(name -> name.endsWith(".log")).toList();
    }

    private void deleteSegment(int number) {
        String prefix = segments().get(number).replace("log", "");
        disk(1).names(LOG, false).stream().filter(name -> name.startsWith(prefix))
                .forEach(name -> disk(1).lose(LOG + "/" + name));
    }

    /** Writes ten records. Broker 1 is backed up after the first two, restarts, and leads again. */
    private TopicClient filledTopic(Map<String, String> configs, int... brokers) {
        cluster.start();
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(brokers).configs(configs));
        topic.produceAll(1, 2);
        cluster.node(1).stop();
        restoreLog = disk(1).backUp(LOG);
        restoreDisk = disk(1).backUp("/data");
        start(1);
        cluster.awaitUntil("all are in sync", () -> topic.describe(3).isrNodes().size() == brokers.length);
        elect(0);
        cluster.awaitLeader("orders", 0, 1);
        topic.produceAll(1, 8);
        return topic;
    }

    private void elect(int type) {
        cluster.node(3).call(Api.ELECT_LEADERS, 2, ElectLeadersRequest.builder()
                .electionType((byte) type).timeoutMs(30_000).topicPartitions(List.of(ElectLeadersRequest.TopicPartitions
                        .builder().topic("orders").partitions(IntList.of(0)).build()))
                .build(),
                ElectLeadersResponse::read);
    }

    private SimDisk disk(int broker) {
        return cluster.node(broker).disk();
    }

    private void start(int broker) {
        cluster.node(broker).start();
        cluster.awaitServing();
    }

    private long bytesOf(int broker, String suffix) {
        return disk(broker).names(LOG, false).stream().filter(name -> name.endsWith(suffix))
                .mapToLong(name -> disk(broker).size(LOG + "/" + name)).sum();
    }

    /** Broker 2 leads with all records; when broker 1 is in sync, it has them too. */
    private void assertBothHaveAllRecords(TopicClient topic) {
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
        assertEquals(0, bytesOf(2, "-stray"));
        cluster.node(2).stop();
        cluster.awaitLeader("orders", 0, 1);
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    @Test
    void aFollowerQuarantinesCommittedRecordsAndFollows() {
        cluster.allowDataLoss();
        TopicClient topic = filledTopic(Map.of("unclean.leader.election.enable", "true"), 1, 2);
        cluster.node(2).stop();
        topic.produceAll(1, 3);
        cluster.node(1).stop();
        long sizeBytes = bytesOf(1, ".log");
        start(2);
        start(1);
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        assertEquals(3, cluster.node(1).metric(QUARANTINED));
        assertEquals(sizeBytes, bytesOf(1, ".log") + bytesOf(1, "-stray"));
    }

    /** With min.insync.replicas=1, broker 2 is not in the ELR. A restart does not make broker 1 forget its loss. */
    @ParameterizedTest
    @EnumSource(Mistake.class)
    void theLastIsrMemberWaitsForTheCompleteReplica(Mistake mistake) {
        TopicClient topic = filledTopic(Map.of(), 1, 2);
        cluster.node(2).stop();
        cluster.node(1).stop();
        make(mistake);
        start(1);
        cluster.node(1).stop();
        start(1);
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(NO_LEADER, topic.describe(3).leaderId());
        start(2);
        assertBothHaveAllRecords(topic);
    }

    /**
     * Seed 176056620015. A live backup can contain batches of a leader epoch that its checkpoint does not list yet.
     * Mistaking those batches for corruption hid the loss until a later restart.
     */
    @Test
    void aLiveBackupWithAStaleEpochCheckpointIsReportedAtTheFirstStart() {
        TopicClient topic = filledTopic(Map.of("segment.ms", "3600000"), 1, 2);
        Runnable restore = disk(1).backUp(LOG);
        topic.produceAll(1, 5);
        cluster.node(2).stop();
        cluster.node(1).stop();
        restore.run();
        start(1);
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(NO_LEADER, topic.describe(3).leaderId());
        start(2);
        topic.awaitAllRead();
    }

    /** The backup was taken while the broker ran. The controller has restarted since it stored the epoch. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackupOfTheLastProcessIsNotTakenForAKill(boolean killed) {
        cluster.config("seedlog.directory.epoch.interval.ms", "1000");
        TopicClient topic = filledTopic(Map.of(), 1, 2);
        restoreDisk = disk(1).backUp("/data");
        topic.produceAll(1, 5);
        cluster.runFor(Duration.ofSeconds(4));
        cluster.node(2).stop();
        if (killed) {
            cluster.node(1).kill();
        } else {
            cluster.node(1).stop();
        }
        cluster.node(4).stop();
        make(Mistake.RESTORED_DISK);
        start(4);
        start(1);
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(NO_LEADER, topic.describe(3).leaderId());
        start(2);
        assertBothHaveAllRecords(topic);
    }

    @Test
    void aKilledBrokerWithItsOwnDirectoryLeadsAgain() {
        cluster.config("seedlog.directory.epoch.interval.ms", "100");
        TopicClient topic = filledTopic(Map.of(), 1, 2);
        cluster.runFor(Duration.ofSeconds(4));
        cluster.node(2).stop();
        cluster.node(1).kill();
        start(1);
        cluster.awaitLeader("orders", 0, 1);
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    /** The checkpoints know nothing of the records yet, and both brokers are still in the ISR. */
    @ParameterizedTest
    @CsvSource({"EMPTIED_LOG,delete", "REMOVED_LOG,delete", "LAST_SEGMENT,delete", "MIDDLE_SEGMENT,compact"})
    void aKilledLeaderDoesNotLeadAgain(Mistake mistake, String cleanupPolicy) {
        TopicClient topic = filledTopic(Map.of("cleanup.policy", cleanupPolicy, "min.insync.replicas", "2"), 1, 2);
        cluster.runFor(Duration.ofMillis(500));
        cluster.node(2).kill();
        cluster.node(1).kill();
        make(mistake);
        start(1);
        start(2);
        assertBothHaveAllRecords(topic);
    }

    @ParameterizedTest
    @EnumSource(names = {"EMPTIED_LOG", "REMOVED_LOG", "MIDDLE_SEGMENT", "LAST_SEGMENT"})
    void theLossSurvivesAPowerCutBeforeTheReport(Mistake mistake) {
        TopicClient topic = filledTopic(Map.of(), 1, 2);
        cluster.node(2).stop();
        cluster.node(1).stop();
        make(mistake);
        cluster.node(4).pause();
        cluster.node(1).start();
        cluster.runFor(Duration.ofSeconds(2));
        cluster.node(1).powerCut();
        cluster.node(4).resume();
        start(1);
        start(2);
        assertBothHaveAllRecords(topic);
    }

    @Test
    void anIncompleteReplicaLeadsIfItStillHasMoreThanTheOther() {
        cluster.allowDataLoss();
        TopicClient topic = filledTopic(Map.of(), 1, 2);
        cluster.node(2).stop();
        topic.produceAll(1, 6);
        cluster.node(1).stop();
        make(Mistake.LAST_SEGMENT);
        start(2);
        start(1);
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        assertEquals(1, topic.describe(3).leaderId());
        assertTrue(topic.read(1).containsAll(topic.acknowledged().subList(0, 14)));
    }

    @Test
    void aLogWithAHoleAndAShorterOneCompleteEachOther() {
        // Both replicas are missing committed records for a while, so even the best leader is incomplete.
        cluster.allowDataLoss();
        TopicClient topic = filledTopic(Map.of(), 1, 2);
        cluster.node(2).stop();
        topic.produceAll(1, 6);
        cluster.node(1).stop();
        make(Mistake.MIDDLE_SEGMENT);
        start(1);
        start(2);
        cluster.awaitLeader("orders", 0, 2);
        assertBothHaveAllRecords(topic);
    }

    @Test
    void anOperatorCanElectTheIncompleteReplica() {
        cluster.allowDataLoss();
        TopicClient topic = filledTopic(Map.of(), 1, 2);
        cluster.node(2).stop();
        cluster.node(1).stop();
        make(Mistake.REMOVED_LOG);
        start(1);
        cluster.runFor(Duration.ofSeconds(2));
        elect(1);
        cluster.awaitLeader("orders", 0, 1);
        topic.produceAll(1, 1);
        start(2);
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        assertEquals(10, cluster.node(2).metric(QUARANTINED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOnlyReplicaServesTheRecordsBehindAHole(boolean killed) {
        cluster.allowDataLoss();
        TopicClient topic = filledTopic(Map.of(), 1);
        if (killed) {
            cluster.node(1).kill();
        } else {
            cluster.node(1).stop();
        }
        List<String> segments = segments();
        int from = Integer.parseInt(segments.get(2).replace(".log", ""));
        int to = Integer.parseInt(segments.get(3).replace(".log", ""));
        make(Mistake.MIDDLE_SEGMENT);
        start(1);

        cluster.awaitLeader("orders", 0, 1);
        topic.produceAll(1, 1);
        List<Long> aroundTheHole = new ArrayList<>(topic.acknowledged());
        aroundTheHole.subList(from, to).clear();
        assertEquals(aroundTheHole, topic.read(1));
    }
}
