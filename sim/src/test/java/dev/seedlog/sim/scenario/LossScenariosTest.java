package dev.seedlog.sim.scenario;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.TopicOption.minIsr;
import static dev.seedlog.sim.scenario.TopicOption.replicas;
import static dev.seedlog.sim.scenario.TopicOption.setting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.sim.driver.SimulatedCluster;
import org.junit.jupiter.api.Test;

/**
 * Scenarios with more faults than the fault budget allows, in which records may be lost. The simulator must notice
 * that. Otherwise it would check the history as if nothing could be lost.
 */
class LossScenariosTest {

    private static SimulatedCluster.Builder twoBrokers(long seed) {
        return simulated(seed).brokers(2).controllers(1);
    }

    @Test
    void aReplacedLeaderServesReadsUntilItLearnsOfTheNewEpoch() {
        try (var t = Scenario.on(twoBrokers(1).feature("eligible.leader.replicas.version", 0))
                .topic("orders", minIsr(1), setting("unclean.leader.election.enable", "true"))) {
            t.producer().send(10).expectAcked(10);
            var old = t.leaderOf("orders-0").isolate();
            var next = t.expectLeaderOtherThan("orders-0", old);
            next.loseDisk().start().awaitServing();
            t.producer().send(5).expectAcked(5);
            t.consumerPinnedTo(old).expectReadsExactly(10);
            t.expect(old.heal()).caughtUp();
            t.consumer().expectReadsExactly(5);
        }
    }

    /** Apache Kafka elects the empty replica, and the other one is truncated. */
    @Test
    void aReplacedDiskDoesNotEraseTheOtherReplica() {
        try (var t = Scenario.on(twoBrokers(1)).topic("orders", minIsr(1))) {
            t.producer().send(10).expectAcked(10);
            var old = t.leaderOf("orders-0").isolate();
            t.expectLeaderOtherThan("orders-0", old).loseDisk().start().awaitServing();
            old.heal();
            t.consumer().expectReadsExactly(10);
        }
    }

    @Test
    void aFencedReplicaLeavesTheIsrDespiteAQuickReturn() {
        try (var t =
                Scenario.on(twoBrokers(2).feature("eligible.leader.replicas.version", 0)).topic("orders", minIsr(1))) {
            t.producer().send(10).expectAcked(10);
            var leader = t.leaderOf("orders-0");
            var follower = t.followersOf("orders-0").get(0);
            t.expect(follower).caughtUp();
            t.controller().stickDisk();
            // Entries that arrive during this flush are flushed together, and so committed together.
            var creation = t.beginTopic("payments");
            follower.kill();
            t.runFor(3_000);
            follower.start();
            t.runFor(1_000);
            leader.loseDisk();
            t.controller().unstickDisk();
            creation.expectCreated();
            leader.start().awaitServing();
            // The last ISR member is empty, so the other replica leads.
            t.consumer().expectReadsExactly(10);
        }
    }

    @Test
    void aQuarantinedLogFromAnEarlierAssignmentDoesNotBlockRecovery() {
        try (var t = Scenario.on(twoBrokers(1)).topic("orders", minIsr(1))) {
            t.producer().send(10).expectAcked(10);
            var intact = t.leaderOf("orders-0");
            var reassigned = t.followersOf("orders-0").get(0).stop();
            t.operator().move("orders-0", intact);
            // The broker quarantines its log at startup, and then replicates the partition again.
            reassigned.start().awaitServing();
            t.operator().move("orders-0", intact, reassigned);
            t.expectIsr("orders-0", intact, reassigned).producer().send(5).expectAcked(5);

            intact.stop();
            reassigned.stop().disk().loseDirectory("/data/orders-0");
            reassigned.start();
            intact.start();
            t.expectLeader("orders-0", intact);
            t.consumer().expectReadsExactly(15);
        }
    }

    /** Two interrupted attempts to create a log leave these directories, and the topic is then deleted. */
    @Test
    void duplicateEmptyLogsOfAnUnknownTopicAreQuarantined() {
        try (var cluster = simulated(1).brokers(1).config("log.dirs", "/data,/more").start()) {
            var node = cluster.node(1).kill();
            node.logDirs().forEach(directory -> node.disk().provide(directory + "/deleted-0"));

            node.start().awaitServing();

            assertEquals(1,
                    node.logDirs().stream().filter(each -> node.disk().isDirectory(each + "/deleted-0")).count());
        }
    }

    /** Seed 9330760: after such a marker, the next process trusted an unflushed log and its outdated leader epochs. */
    @Test
    void aShutdownDuringLogRecoveryIsNotMarkedAsClean() {
        try (var t = Scenario.on(simulated(1).brokers(1)).topic("orders", replicas(1))) {
            t.cluster().allowDataLoss();
            t.producer().send(10).expectAcked(10);
            var node = t.runFor(15_000).node(1).kill();
            // A torn tail below the checkpointed high watermark makes recovery write the checkpoints.
            String segment = LogFileNames.file("/data/orders-0", 0, LogFileNames.LOG);
            node.disk().media().rot(segment, node.disk().content(segment).length - 1, 1);
            node.start();
            t.cluster().stepUntil(() -> node.disk().isFile("/data/orders-0/" + LogFileNames.TRUNCATING));

            node.stop();

            assertFalse(node.disk().isFile("/data/" + LogFileNames.CLEAN_SHUTDOWN));
        }
    }
}
