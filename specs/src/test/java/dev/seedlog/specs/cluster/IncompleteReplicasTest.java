package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.simworld.SimDisk;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.ElectLeadersRequest;
import dev.seedlog.wire.message.ElectLeadersResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replicas that have fewer records than they had, after an operator's mistake. Segments have two records.
 * Broker 3 always runs, and node 4 is the controller.
 */
class IncompleteReplicasTest {

    private static final String LOG = "/data/orders-0";
    private static final String SET_ASIDE = "kafka.server:type=ReplicaManager,name=SetAsideCommittedRecords";
    private static final int NO_LEADER = -1;

    private final SimCluster cluster = new SimCluster(1, SimOptions.calm(), "broker", "broker", "broker", "controller")
            .with("log.roll.ms", "1").with("log.retention.ms", "-1");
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
            case NEW_DISK -> cluster.loseDisk(cluster.member(1));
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
    private SimTopic filledTopic(Map<String, String> configs, int... brokers) {
        cluster.start().awaitReady();
        SimTopic topic = new SimTopic(cluster, "orders", configs, brokers);
        topic.produceAll(1, 2);
        stop(1);
        restoreLog = disk(1).backUp(LOG);
        restoreDisk = disk(1).backUp("/data");
        start(1);
        cluster.await("all are in sync", () -> topic.seenBy(3).isrNodes().size() == brokers.length);
        elect(0);
        topic.awaitLeader(1, 1).produceAll(1, 8);
        return topic;
    }

    private void elect(int type) {
        cluster.call(cluster.member(3).clients(), Api.ELECT_LEADERS, 2, ElectLeadersRequest.builder()
                .electionType((byte) type).timeoutMs(30_000).topicPartitions(List.of(ElectLeadersRequest.TopicPartitions
                        .builder().topic("orders").partitions(IntList.of(0)).build()))
                .build(),
                ElectLeadersResponse::read);
    }

    private SimDisk disk(int broker) {
        return cluster.member(broker).machine().disk();
    }

    private void start(int broker) {
        cluster.start(cluster.member(broker));
        cluster.awaitReady();
    }

    private void stop(int broker) {
        cluster.member(broker).machine().stop();
        cluster.await("broker " + broker + " has stopped", () -> !cluster.member(broker).machine().running());
    }

    private long bytesOf(int broker, String suffix) {
        return disk(broker).names(LOG, false).stream().filter(name -> name.endsWith(suffix))
                .mapToLong(name -> disk(broker).size(LOG + "/" + name)).sum();
    }

    /** Broker 2 leads with all records; when broker 1 is in sync, it has them too. */
    private void assertBothHaveAllRecords(SimTopic topic) {
        assertEquals(topic.acknowledged, topic.awaitIsr(3, 1, 2).awaitAllRead(3));
        assertEquals(0, bytesOf(2, "-stray"));
        stop(2);
        assertEquals(topic.acknowledged, topic.awaitLeader(3, 1).awaitAllRead(3));
    }

    @Test
    void aFollowerSetsCommittedRecordsAsideAndFollows() {
        SimTopic topic = filledTopic(Map.of("unclean.leader.election.enable", "true"), 1, 2);
        stop(2);
        topic.produceAll(1, 3);
        stop(1);
        long sizeBytes = bytesOf(1, ".log");
        start(2);
        start(1);
        topic.awaitIsr(3, 1, 2);
        assertEquals(3, cluster.metric(1, SET_ASIDE));
        assertEquals(sizeBytes, bytesOf(1, ".log") + bytesOf(1, "-stray"));
    }

    /** With min.insync.replicas=1, broker 2 is not in the ELR. A restart does not make broker 1 forget its loss. */
    @ParameterizedTest
    @EnumSource(Mistake.class)
    void theLastIsrMemberWaitsForTheCompleteReplica(Mistake mistake) {
        SimTopic topic = filledTopic(Map.of(), 1, 2);
        stop(2);
        stop(1);
        make(mistake);
        start(1);
        stop(1);
        start(1);
        cluster.world.runFor(2 * SimCluster.SECOND);
        assertEquals(NO_LEADER, topic.seenBy(3).leaderId());
        start(2);
        assertBothHaveAllRecords(topic);
    }

    /** The backup was taken while the broker ran. The controller has restarted since it stored the epoch. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackupOfTheLastProcessIsNotTakenForAKill(boolean killed) {
        cluster.with("seedlog.directory.epoch.interval.ms", "1000");
        SimTopic topic = filledTopic(Map.of(), 1, 2);
        restoreDisk = disk(1).backUp("/data");
        topic.produceAll(1, 5);
        cluster.world.runFor(4 * SimCluster.SECOND);
        stop(2);
        if (killed) {
            cluster.member(1).machine().kill();
        } else {
            stop(1);
        }
        stop(4);
        make(Mistake.RESTORED_DISK);
        start(4);
        start(1);
        cluster.world.runFor(2 * SimCluster.SECOND);
        assertEquals(NO_LEADER, topic.seenBy(3).leaderId());
        start(2);
        assertBothHaveAllRecords(topic);
    }

    @Test
    void aKilledBrokerWithItsOwnDirectoryLeadsAgain() {
        cluster.with("seedlog.directory.epoch.interval.ms", "100");
        SimTopic topic = filledTopic(Map.of(), 1, 2);
        cluster.world.runFor(4 * SimCluster.SECOND);
        stop(2);
        cluster.member(1).machine().kill();
        start(1);
        assertEquals(topic.acknowledged, topic.awaitLeader(3, 1).awaitAllRead(3));
    }

    /** The checkpoints know nothing of the records yet, and both brokers are still in the ISR. */
    @ParameterizedTest
    @CsvSource({"EMPTIED_LOG,delete", "REMOVED_LOG,delete", "LAST_SEGMENT,delete", "MIDDLE_SEGMENT,compact"})
    void aKilledLeaderDoesNotLeadAgain(Mistake mistake, String cleanupPolicy) {
        SimTopic topic = filledTopic(Map.of("cleanup.policy", cleanupPolicy, "min.insync.replicas", "2"), 1, 2);
        cluster.world.runFor(SimCluster.SECOND / 2);
        cluster.member(2).machine().kill();
        cluster.member(1).machine().kill();
        make(mistake);
        start(1);
        start(2);
        assertBothHaveAllRecords(topic);
    }

    @ParameterizedTest
    @EnumSource(names = {"EMPTIED_LOG", "REMOVED_LOG", "MIDDLE_SEGMENT", "LAST_SEGMENT"})
    void theLossSurvivesAPowerCutBeforeTheReport(Mistake mistake) {
        SimTopic topic = filledTopic(Map.of(), 1, 2);
        stop(2);
        stop(1);
        make(mistake);
        cluster.member(4).machine().pause();
        cluster.start(cluster.member(1));
        cluster.world.runFor(2 * SimCluster.SECOND);
        cluster.member(1).machine().powerCut();
        cluster.member(4).machine().resume();
        start(1);
        start(2);
        assertBothHaveAllRecords(topic);
    }

    @Test
    void anIncompleteReplicaLeadsIfItStillHasMoreThanTheOther() {
        SimTopic topic = filledTopic(Map.of(), 1, 2);
        stop(2);
        topic.produceAll(1, 6);
        stop(1);
        make(Mistake.LAST_SEGMENT);
        start(2);
        start(1);
        assertEquals(1, topic.awaitIsr(3, 1, 2).seenBy(3).leaderId());
        assertTrue(topic.read(1).containsAll(topic.acknowledged.subList(0, 14)));
    }

    @Test
    void aLogWithAHoleAndAShorterOneCompleteEachOther() {
        SimTopic topic = filledTopic(Map.of(), 1, 2);
        stop(2);
        topic.produceAll(1, 6);
        stop(1);
        make(Mistake.MIDDLE_SEGMENT);
        start(1);
        start(2);
        topic.awaitLeader(3, 2);
        assertBothHaveAllRecords(topic);
    }

    @Test
    void anOperatorCanElectTheIncompleteReplica() {
        SimTopic topic = filledTopic(Map.of(), 1, 2);
        stop(2);
        stop(1);
        make(Mistake.REMOVED_LOG);
        start(1);
        cluster.world.runFor(2 * SimCluster.SECOND);
        elect(1);
        topic.awaitLeader(1, 1).produceAll(1, 1);
        start(2);
        topic.awaitIsr(3, 1, 2);
        assertEquals(10, cluster.metric(2, SET_ASIDE));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOnlyReplicaServesTheRecordsBehindAHole(boolean killed) {
        SimTopic topic = filledTopic(Map.of(), 1);
        if (killed) {
            cluster.member(1).machine().kill();
        } else {
            stop(1);
        }
        List<String> segments = segments();
        int from = Integer.parseInt(segments.get(2).replace(".log", ""));
        int to = Integer.parseInt(segments.get(3).replace(".log", ""));
        make(Mistake.MIDDLE_SEGMENT);
        start(1);
        topic.acknowledged.subList(from, to).clear();
        topic.awaitLeader(1, 1).produceAll(1, 1);
        assertEquals(topic.acknowledged, topic.read(1));
    }
}
