package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.simworld.SimDisk;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.DeleteTopicsResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A broker that has lost one of its log directories, or one log. */
class LostDirectoriesTest {

    private static final String OTHER = "/more";
    private static final String THIRD = "/third";

    private SimCluster cluster;

    private SimDisk disk(int broker) {
        return cluster.member(broker).machine().disk();
    }

    private static SimCluster cluster(long seed) {
        return new SimCluster(seed, SimOptions.calm(), "broker", "broker", "controller")
                .with("log.dirs", "/data," + OTHER);
    }

    private List<SimTopic> startWithTopics(String... names) {
        return startWithTopics(1, names);
    }

    private List<SimTopic> startWithTopics(int minInsync, String... names) {
        cluster.members.forEach(member -> {
            member.machine().disk().provide(OTHER);
            member.machine().disk().provide(THIRD);
        });
        cluster.start().awaitReady();
        return List.of(names).stream().map(name -> {
            SimTopic topic = new SimTopic(cluster, name, minInsync, 1, 2);
            topic.produceAll(1, 5);
            return topic;
        }).toList();
    }

    /** Starts with min.insync.replicas=2, and with broker 1's log in its second directory. */
    private SimTopic startWithOrdersInOther() {
        cluster = cluster(1).with("log.flush.interval.messages", "1");
        SimTopic topic = startWithTopics(2, "first", "orders").get(1);
        assertTrue(isInOther(1, "orders"));
        return topic;
    }

    private boolean isInOther(int broker, String topic) {
        return disk(broker).names(OTHER, true).contains(topic + "-0");
    }

    private void startAgain(int broker) {
        cluster.start(cluster.member(broker));
        cluster.awaitReady();
    }

    /** Damages flushed records of a log, with which broker 1 must start. */
    private void damageLogOfOrders() {
        String log = (isInOther(1, "orders") ? OTHER : "/data") + "/orders-0";
        // The recovery point is after the records by then.
        cluster.world.runFor(70 * SimCluster.SECOND);
        cluster.member(1).machine().kill();
        flipOneBit(log);
        startAgain(1);
    }

    private void moveUntilTheMetadataNamesTheTarget(SimTopic topic) {
        topic.moveTo(1, "/data");
        // The copy gets its checkpoint when the metadata names the target, just before it replaces the log.
        cluster.await("the target writes a checkpoint",
                () -> disk(1).names("/data", false).contains("recovery-point-offset-checkpoint.tmp"));
    }

    private void flipOneBit(String log) {
        disk(1).corrupt(log + "/00000000000000000000.log", 100, 0x01);
    }

    @Test
    void aPowerCutWithAMissingDirectoryLosesNoDataInTheOther() {
        for (int seed = 0; seed < 12; seed++) {
            cluster = cluster(seed);
            List<SimTopic> topics = startWithTopics("a", "b", "c", "d");
            List<SimTopic> kept = topics.stream().filter(topic -> !isInOther(1, topic.name())).toList();
            assertFalse(kept.isEmpty() || kept.size() == topics.size());
            cluster.member(1).machine().powerCut();
            disk(1).faults().where(path -> path.startsWith(OTHER)).failReads(1_000);
            startAgain(1);
            for (SimTopic topic : kept) {
                topic.awaitIsr(2, 1, 2);
                topic.produceAll(topic.awaitLeaderOtherThan(2, -1), 5);
            }
            // The other directory is back. Broker 1 still has all of these records, and broker 2 is about to lose them.
            cluster.member(1).machine().kill();
            disk(1).faults().clear();
            startAgain(1);
            cluster.member(2).machine().powerCut();
            startAgain(2);
            kept.forEach(topic -> assertEquals(topic.acknowledged, topic.awaitLeader(1, 1).awaitAllRead(1)));
        }
    }

    @Test
    void aReplicaInAReturnedDirectoryLeadsIfTheOtherLostRecords() {
        cluster = cluster(1);
        SimTopic topic = startWithTopics(2, "a", "b", "c", "d").stream()
                .filter(each -> isInOther(1, each.name())).findFirst().orElseThrow();
        cluster.member(1).machine().kill();
        disk(1).faults().where(path -> path.startsWith(OTHER)).failReads(1_000);
        startAgain(1);
        cluster.member(2).machine().powerCut();
        startAgain(2);
        cluster.member(1).machine().kill();
        disk(1).faults().clear();
        startAgain(1);
        topic.awaitIsr(2, 1, 2);
        assertEquals(topic.acknowledged, topic.awaitAllRead(2));
    }

    /** The target fails while the controller assigns the replica to it, before the copy replaces the log. */
    @Test
    void theLastIsrMemberKeepsItsRecordsIfTheTargetOfItsMoveFails() {
        for (int seed = 0; seed < 4; seed++) {
            cluster = cluster(seed);
            SimTopic topic = startWithTopics("a", "b").stream()
                    .filter(each -> !isInOther(1, each.name())).findFirst().orElseThrow();
            cluster.member(2).machine().kill();
            topic.awaitIsr(1, 1).produceAll(1, 5);
            disk(1).faults().where(path -> path.startsWith(OTHER) && path.contains("checkpoint")).failWrites(1_000);
            topic.moveTo(1, OTHER);
            cluster.await("the target fails", () -> disk(1).faults().failed() > 0);
            startAgain(2);
            topic.awaitIsr(2, 1, 2);
            assertEquals(topic.acknowledged, topic.awaitAllRead(2));
        }
    }

    @Test
    void aReplicaDoesNotLeadIfTheSourceOfItsMoveIsLost() {
        cluster = cluster(1);
        SimTopic topic = startWithTopics(2, "a", "b").stream()
                .filter(each -> isInOther(1, each.name())).findFirst().orElseThrow();
        moveUntilTheMetadataNamesTheTarget(topic);
        cluster.member(1).machine().kill();
        cluster.member(2).machine().kill();
        cluster.with("log.dirs", "/data");
        startAgain(1);
        cluster.with("log.dirs", "/data," + OTHER);
        startAgain(2);
        topic.awaitIsr(2, 1, 2);
        assertEquals(topic.acknowledged, topic.awaitAllRead(2));
    }

    @Test
    void aReplicaStaysEligibleWhileTheSourceOfItsMoveIsOffline() {
        SimTopic topic = startWithOrdersInOther();
        moveUntilTheMetadataNamesTheTarget(topic);
        restartWithUnreadable(OTHER);
        topic.awaitIsr(2, 2);
        cluster.member(2).machine().kill();
        cluster.member(1).machine().kill();
        startAgain(1);
        assertEquals(1, topic.awaitLeaderOtherThan(1, 2));
    }

    @Test
    void theLastLeaderReportsItsDeletedLogWhileAnotherDirectoryIsOffline() {
        SimTopic topic = startWithOrdersOnlyInSyncOnFirst();
        disk(1).loseDirectory("/data/orders-0");
        restartWithUnreadable(OTHER);
        startAgain(2);
        assertEquals(2, topic.awaitIsr(2, 1, 2).seenBy(2).leaderId());
        assertEquals(topic.acknowledged, topic.awaitAllRead(2));
    }

    @Test
    void theLastLeaderDoesNotLeadWithoutItsLogIfItsDiskFailsDuringTheReport() {
        SimTopic topic = startWithOrdersOnlyInSyncOnFirst();
        disk(1).loseDirectory("/data/orders-0");
        disk(1).faults().where(path -> path.startsWith("/data/orders-0/")).failWrites(1_000);
        cluster.start(cluster.member(1));
        cluster.await("the disk fails", () -> disk(1).faults().failed() > 0);
        cluster.member(1).machine().kill();
        disk(1).faults().clear();
        startAgain(1);
        startAgain(2);
        assertEquals(topic.acknowledged, topic.awaitIsr(2, 1, 2).awaitAllRead(2));
    }

    /** Both brokers are down, and broker 2 has all records but is not eligible. The checkpoints know no record yet. */
    private SimTopic startWithOrdersOnlyInSyncOnFirst() {
        cluster = cluster(1);
        SimTopic topic = startWithTopics("orders").get(0);
        cluster.member(2).machine().stop();
        topic.awaitIsr(1, 1);
        cluster.await("broker 2 has stopped", () -> !cluster.member(2).machine().running());
        cluster.member(1).machine().kill();
        return topic;
    }

    @Test
    void aReplicaWithoutItsFirstSegmentResignsAndRefetches() {
        cluster = cluster(1).with("log.roll.ms", "1");
        SimTopic topic = startWithTopics("orders").get(0);
        String log = (isInOther(1, "orders") ? OTHER : "/data") + "/orders-0";
        assertTrue(disk(1).names(log, false).contains("00000000000000000002.log"));
        cluster.member(1).machine().kill();
        disk(1).lose(log + "/00000000000000000000.log");
        startAgain(1);
        topic.awaitIsr(2, 1, 2);
        cluster.member(2).machine().kill();
        assertEquals(topic.acknowledged, topic.awaitLeader(1, 1).awaitAllRead(1));
    }

    @Test
    void aReplicaWithALostLogDoesNotTruncateOthers() {
        cluster = cluster(1);
        SimTopic topic = startWithTopics("orders").get(0);
        // The checkpoint of high watermarks covers the records by then.
        cluster.world.runFor(10 * SimCluster.SECOND);
        cluster.member(2).machine().kill();
        cluster.member(1).machine().kill();
        disk(1).loseDirectory((isInOther(1, "orders") ? OTHER : "/data") + "/orders-0");
        startAgain(1);
        startAgain(2);
        topic.awaitIsr(2, 1, 2);
        assertEquals(topic.acknowledged, topic.awaitAllRead(2));
    }

    @Test
    void anEligibleReplicaDoesNotLeadAfterItsDirectoryIsRemoved() {
        SimTopic topic = startWithOrdersInOther();
        restartWithUnreadable(OTHER);
        topic.awaitIsr(2, 2);
        cluster.member(2).machine().kill();
        // The replica stays eligible, because its directory may return.
        restartWithUnreadable(OTHER);
        cluster.member(1).machine().kill();
        cluster.with("log.dirs", "/data");
        startAgain(1);
        cluster.with("log.dirs", "/data," + OTHER);
        startAgain(2);
        topic.awaitIsr(2, 1, 2);
        assertEquals(topic.acknowledged, topic.awaitAllRead(2));
    }

    @Test
    void anEligibleReplicaDoesNotLeadIfItsDirectoryMayHaveLostRecords() {
        SimTopic topic = startWithOrdersInOther();
        restartWithUnreadable(OTHER);
        topic.awaitIsr(2, 2);
        cluster.member(2).machine().kill();
        restartWithUnreadable(OTHER);
        // Only the online directory is flushed by the shutdown.
        cluster.member(1).machine().stop();
        cluster.await("broker 1 has stopped", () -> !cluster.member(1).machine().running());
        cluster.member(1).machine().powerCut();
        startAgain(1);
        startAgain(2);
        assertEquals(2, topic.awaitIsr(2, 1, 2).seenBy(2).leaderId());
    }

    @Test
    void aRecreatedTopicDoesNotNeedTheDamagedLog() {
        cluster = cluster(1).with("log.flush.interval.messages", "1");
        startWithTopics("orders");
        damageLogOfOrders();
        DeleteTopicsResponse deleted = cluster.call(cluster.member(2).clients(), Api.DELETE_TOPICS, 5,
                DeleteTopicsRequest.builder().topicNames(List.of("orders")).timeoutMs(30_000).build(),
                DeleteTopicsResponse::read);
        assertEquals(0, deleted.responses().get(0).errorCode());
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2);
        topic.produceAll(topic.awaitLeaderOtherThan(2, -1), 3);
    }

    @Test
    void aBrokerSurvivesTheLossOfASecondDirectory() {
        cluster = cluster(1).with("log.dirs", "/data," + OTHER + "," + THIRD);
        startWithTopics();
        restartWithUnreadable(OTHER);
        disk(1).faults().where(path -> path.startsWith(THIRD)).failWrites(1_000);
        // The checkpoint of log starts fails first.
        cluster.world.runFor(70 * SimCluster.SECOND);
        assertTrue(disk(1).faults().failed() > 0);
        new SimTopic(cluster, "orders", 1, 1).produceAll(1, 1);
    }

    private void restartWithUnreadable(String directory) {
        cluster.member(1).machine().kill();
        disk(1).faults().where(path -> path.startsWith(directory)).failReads(1_000);
        startAgain(1);
        disk(1).faults().clear();
    }

    @Test
    void aPartitionIsCreatedInAnotherDirectoryIfOneFails() {
        cluster = cluster(1);
        startWithTopics();
        disk(1).faults().where(path -> path.startsWith(OTHER) && path.contains("-0/")).failWrites(1_000);
        for (String name : List.of("a", "b", "c")) {
            new SimTopic(cluster, name, 1, 1).produceAll(1, 1);
        }
        assertEquals(1, disk(1).faults().failed());
    }

    @Test
    void aBrokerWithAFailedDirectoryAcceptsReassignedReplicas() {
        cluster = cluster(1).with("log.dirs", "/data," + OTHER + "," + THIRD);
        startWithTopics();
        restartWithUnreadable(OTHER);
        SimTopic topic = new SimTopic(cluster, "orders", 1, 2);
        topic.produceAll(2, 5);
        topic.reassign(2, 1);
        topic.awaitIsr(2, 1, 2);
    }
}
