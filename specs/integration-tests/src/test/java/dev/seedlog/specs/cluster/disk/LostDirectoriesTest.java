package dev.seedlog.specs.cluster.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.DeleteTopicsResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker that has lost one of its log directories, or one log. */
class LostDirectoriesTest {

    private static final String OTHER = "/more";
    private static final String THIRD = "/third";

    @AutoClose
    private SimulatedCluster cluster;

    private SimDisk disk(int broker) {
        return cluster.node(broker).disk();
    }

    private static SimulatedCluster.Builder twoBrokers(long seed) {
        return ClusterDriver.simulated(seed).roles("broker", "broker", "controller")
                .config("log.dirs", "/data," + OTHER).config("log.retention.ms", "-1");
    }

    private List<TopicClient> filledTopics(String... names) {
        return filledTopics(1, names);
    }

    private List<TopicClient> filledTopics(int minInsync, String... names) {

        return List.of(names).stream().map(name -> {
            TopicClient topic =
                    TopicClient.create(cluster, TopicSpec.named(name).replicas(1, 2).minInsyncReplicas(minInsync));
            topic.produceAll(1, 5);
            return topic;
        }).toList();
    }

    /** Starts with min.insync.replicas=2, and with broker 1's log in its second directory. */
    private TopicClient startWithOrdersInOther() {
        cluster = twoBrokers(1).config("log.flush.interval.messages", "1").start();
        TopicClient topic = filledTopics(2, "first", "orders").get(1);
        assertTrue(isInOther(1, "orders"));
        return topic;
    }

    private boolean isInOther(int broker, String topic) {
        return disk(broker).names(OTHER, true).contains(topic + "-0");
    }

    private void startAgain(int broker) {
        cluster.node(broker).start();
        cluster.awaitServing();
    }

    /** Corrupts flushed records of a log, with which broker 1 must start. */
    private void corruptLogOfOrders() {
        String log = (isInOther(1, "orders") ? OTHER : "/data") + "/orders-0";
        // The recovery point is after the records by then.
        cluster.runFor(Duration.ofSeconds(70));
        cluster.node(1).kill();
        flipOneBit(log);
        startAgain(1);
    }

    private void moveUntilTheMetadataNamesTheTarget(TopicClient topic) {
        topic.moveTo(1, "/data");
        // The copy gets its checkpoint when the metadata names the target, just before it replaces the log.
        cluster.stepUntil("the target writes a checkpoint",
                () -> disk(1).names("/data", false).contains("recovery-point-offset-checkpoint.tmp"));
    }

    private void flipOneBit(String log) {
        disk(1).media().corrupt(log + "/00000000000000000000.log", 100, 0x01);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11})
    void aPowerCutWithAMissingDirectoryLosesNoDataInTheOther(int seed) {
        cluster = twoBrokers(seed).start();
        List<TopicClient> topics = filledTopics("a", "b", "c", "d");
        List<TopicClient> kept = topics.stream().filter(topic -> !isInOther(1, topic.name())).toList();
        assertFalse(kept.isEmpty() || kept.size() == topics.size());
        cluster.node(1).powerCut();
        disk(1).faults().where(path -> path.startsWith(OTHER)).failReads(1_000);
        startAgain(1);
        for (TopicClient topic : kept) {
            cluster.awaitIsr(topic.name(), 0, List.of(1, 2));
            topic.produceAll(cluster.leaderOf(topic.name(), 0).id(), 5);
        }
        // The other directory is back. Broker 1 still has all of these records, and broker 2 is about to lose them.
        cluster.node(1).kill();
        disk(1).faults().clear();
        startAgain(1);
        cluster.node(2).powerCut();
        startAgain(2);
        for (TopicClient topic : kept) {
            cluster.awaitLeader(topic.name(), 0, 1);
            assertEquals(topic.acknowledged(), topic.awaitAllRead());
        }
    }

    @Test
    void aReplicaInAReturnedDirectoryLeadsIfTheOtherLostRecords() {
        cluster = twoBrokers(1).start();
        TopicClient topic = filledTopics(2, "a", "b", "c", "d").stream()
                .filter(each -> isInOther(1, each.name())).findFirst().orElseThrow();
        cluster.node(1).kill();
        disk(1).faults().where(path -> path.startsWith(OTHER)).failReads(1_000);
        startAgain(1);
        cluster.node(2).powerCut();
        startAgain(2);
        cluster.node(1).kill();
        disk(1).faults().clear();
        startAgain(1);
        cluster.awaitIsr(topic.name(), 0, List.of(1, 2));
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    /** The target fails while the controller assigns the replica to it, before the copy replaces the log. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void theLastIsrMemberKeepsItsRecordsIfTheTargetOfItsMoveFails(int seed) {
        cluster = twoBrokers(seed).start();
        TopicClient topic = filledTopics("a", "b").stream()
                .filter(each -> !isInOther(1, each.name())).findFirst().orElseThrow();
        cluster.node(2).kill();
        cluster.awaitIsr(topic.name(), 0, List.of(1));
        topic.produceAll(1, 5);
        disk(1).faults().where(path -> path.startsWith(OTHER) && path.contains("checkpoint")).failWrites(1_000);
        topic.moveTo(1, OTHER);
        cluster.stepUntil("the target fails", () -> disk(1).faults().failed() > 0);
        startAgain(2);
        cluster.awaitIsr(topic.name(), 0, List.of(1, 2));
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    @Test
    void aReplicaDoesNotLeadIfTheSourceOfItsMoveIsLost() {
        cluster = twoBrokers(1).start();
        TopicClient topic = filledTopics(2, "a", "b").stream()
                .filter(each -> isInOther(1, each.name())).findFirst().orElseThrow();
        moveUntilTheMetadataNamesTheTarget(topic);
        cluster.node(1).kill();
        cluster.node(2).kill();
        cluster.config("log.dirs", "/data");
        startAgain(1);
        cluster.config("log.dirs", "/data," + OTHER);
        startAgain(2);
        cluster.awaitIsr(topic.name(), 0, List.of(1, 2));
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    @Test
    void aReplicaStaysEligibleWhileTheSourceOfItsMoveIsOffline() {
        TopicClient topic = startWithOrdersInOther();
        moveUntilTheMetadataNamesTheTarget(topic);
        restartWithUnreadable(OTHER);
        cluster.awaitIsr(topic.name(), 0, List.of(2));
        cluster.node(2).kill();
        cluster.node(1).kill();
        startAgain(1);
        assertEquals(1, cluster.awaitLeaderOtherThan(topic.name(), 0, 2).id());
    }

    @Test
    void theLastLeaderReportsItsDeletedLogWhileAnotherDirectoryIsOffline() {
        TopicClient topic = startWithOrdersOnlyInSyncOnFirst();
        disk(1).loseDirectory("/data/orders-0");
        restartWithUnreadable(OTHER);
        startAgain(2);
        cluster.awaitIsr(topic.name(), 0, List.of(1, 2));
        assertEquals(2, topic.describe(2).leaderId());
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    @Test
    void theLastLeaderDoesNotLeadWithoutItsLogIfItsDiskFailsDuringTheReport() {
        TopicClient topic = startWithOrdersOnlyInSyncOnFirst();
        disk(1).loseDirectory("/data/orders-0");
        disk(1).faults().where(path -> path.startsWith("/data/orders-0/")).failWrites(1_000);
        // The failing directory has the metadata log.
        cluster.node(1).allowExit().start();
        cluster.stepUntil("the disk fails", () -> disk(1).faults().failed() > 0);
        cluster.node(1).kill();
        disk(1).faults().clear();
        startAgain(1);
        startAgain(2);
        cluster.awaitIsr(topic.name(), 0, List.of(1, 2));
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    /** Both brokers are down, and broker 2 has all records but is not eligible. The checkpoints know no record yet. */
    private TopicClient startWithOrdersOnlyInSyncOnFirst() {
        cluster = twoBrokers(1).start();
        TopicClient topic = filledTopics("orders").get(0);
        cluster.node(2).beginStop();
        cluster.awaitIsr(topic.name(), 0, List.of(1));
        cluster.node(2).awaitExit();
        cluster.node(1).kill();
        return topic;
    }

    @Test
    void aReplicaWithoutItsFirstSegmentResignsAndRefetches() {
        cluster = twoBrokers(1).config("log.roll.ms", "1").start();
        TopicClient topic = filledTopics("orders").get(0);
        String log = (isInOther(1, "orders") ? OTHER : "/data") + "/orders-0";
        assertTrue(disk(1).names(log, false).contains("00000000000000000002.log"));
        cluster.node(1).kill();
        disk(1).lose(log + "/00000000000000000000.log");
        startAgain(1);
        cluster.awaitIsr(topic.name(), 0, List.of(1, 2));
        cluster.node(2).kill();
        cluster.awaitLeader(topic.name(), 0, 1);
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    @Test
    void aReplicaWithALostLogDoesNotTruncateOthers() {
        cluster = twoBrokers(1).start();
        TopicClient topic = filledTopics("orders").get(0);
        // The checkpoint of high watermarks covers the records by then.
        cluster.runFor(Duration.ofSeconds(10));
        cluster.node(2).kill();
        cluster.node(1).kill();
        disk(1).loseDirectory((isInOther(1, "orders") ? OTHER : "/data") + "/orders-0");
        startAgain(1);
        startAgain(2);
        cluster.awaitIsr(topic.name(), 0, List.of(1, 2));
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    @Test
    void anEligibleReplicaDoesNotLeadAfterItsDirectoryIsRemoved() {
        TopicClient topic = startWithOrdersInOther();
        restartWithUnreadable(OTHER);
        cluster.awaitIsr(topic.name(), 0, List.of(2));
        cluster.node(2).kill();
        // The replica stays eligible, because its directory may return.
        restartWithUnreadable(OTHER);
        cluster.node(1).kill();
        cluster.config("log.dirs", "/data");
        startAgain(1);
        cluster.config("log.dirs", "/data," + OTHER);
        startAgain(2);
        cluster.awaitIsr(topic.name(), 0, List.of(1, 2));
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    @Test
    void anEligibleReplicaDoesNotLeadIfItsDirectoryMayHaveLostRecords() {
        TopicClient topic = startWithOrdersInOther();
        restartWithUnreadable(OTHER);
        cluster.awaitIsr(topic.name(), 0, List.of(2));
        cluster.node(2).kill();
        restartWithUnreadable(OTHER);
        // Only the online directory is flushed by the shutdown.
        cluster.node(1).stop();
        cluster.node(1).powerCut();
        startAgain(1);
        startAgain(2);
        cluster.awaitIsr(topic.name(), 0, List.of(1, 2));
        assertEquals(2, topic.describe(2).leaderId());
    }

    @Test
    void aRecreatedTopicDoesNotNeedTheCorruptLog() {
        cluster = twoBrokers(1).config("log.flush.interval.messages", "1").start();
        filledTopics("orders");
        corruptLogOfOrders();
        DeleteTopicsResponse deleted = cluster.node(2).call(Api.DELETE_TOPICS, 5,
                DeleteTopicsRequest.builder().topicNames(List.of("orders")).timeoutMs(30_000).build(),
                DeleteTopicsResponse::read);
        assertEquals(0, deleted.responses().get(0).errorCode());
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2).minInsyncReplicas(2));
        topic.produceAll(cluster.leaderOf(topic.name(), 0).id(), 3);
    }

    @Test
    void aBrokerSurvivesTheLossOfASecondDirectory() {
        cluster = twoBrokers(1).config("log.dirs", "/data," + OTHER + "," + THIRD).start();
        restartWithUnreadable(OTHER);
        disk(1).faults().where(path -> path.startsWith(THIRD)).failWrites(1_000);
        // The checkpoint of log starts fails first.
        cluster.runFor(Duration.ofSeconds(70));
        assertTrue(disk(1).faults().failed() > 0);
        TopicClient.create(cluster, TopicSpec.named("orders").replicas(1)).produceAll(1, 1);
    }

    private void restartWithUnreadable(String directory) {
        cluster.node(1).kill();
        disk(1).faults().where(path -> path.startsWith(directory)).failReads(1_000);
        startAgain(1);
        disk(1).faults().clear();
    }

    @Test
    void aPartitionIsCreatedInAnotherDirectoryIfOneFails() {
        cluster = twoBrokers(1).start();
        disk(1).faults().where(path -> path.startsWith(OTHER) && path.contains("-0/")).failWrites(1_000);
        for (String name : List.of("a", "b", "c")) {
            TopicClient.create(cluster, TopicSpec.named(name).replicas(1)).produceAll(1, 1);
        }
        assertEquals(1, disk(1).faults().failed());
    }

    @Test
    void aBrokerWithAFailedDirectoryAcceptsReassignedReplicas() {
        cluster = twoBrokers(1).config("log.dirs", "/data," + OTHER + "," + THIRD).start();
        restartWithUnreadable(OTHER);
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(2));
        topic.produceAll(2, 5);
        assertTrue(cluster.call(PlacementCalls.reassign(new TopicPartition("orders", 0), List.of(2, 1))).isOk());
        cluster.awaitIsr(topic.name(), 0, List.of(1, 2));
    }
}
