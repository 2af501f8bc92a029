package dev.seedlog.sim.scenario;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.TopicOption.minIsr;
import static dev.seedlog.sim.scenario.TopicOption.partitions;
import static dev.seedlog.sim.scenario.TopicOption.replicas;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.fault.MetadataBackup;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.UnregisterBrokerRequest;
import dev.seedlog.wire.message.UnregisterBrokerResponse;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A quorum is recovered from a copy of the metadata that is older than the logs of the partitions. */
class RecoveryScenariosTest {

    private static final String ORDERS = "orders-0";
    private static final String SEGMENT = "/data/__cluster_metadata-0/00000000000000000000.log";

    /** A cluster with ten records in a partition on these nodes. The first one leads. */
    private static Scenario withOrders(SimulatedCluster.Builder cluster, int... ids) {
        Scenario t = Scenario.on(cluster).topic("orders", partitions(1), replicas(ids.length), minIsr(1));
        move(t, ids);
        t.producer().send(10).expectAcked(10);
        return t.runFor(500);
    }

    private static void move(Scenario t, int... ids) {
        SimulatedNode[] nodes = Arrays.stream(ids).mapToObj(t::node).toArray(SimulatedNode[]::new);
        t.operator().move(ORDERS, nodes);
        t.expectIsr(ORDERS, nodes).runFor(500);
    }

    private static void start(Scenario t, int... ids) {
        Arrays.stream(ids).forEach(id -> t.node(id).start());
        Arrays.stream(ids).forEach(id -> t.cluster().node(id).awaitServing());
    }

    private static PartitionImage orders(Scenario t, int partition) {
        return t.cluster().metadata().topics().topic("orders").partition(partition);
    }

    private static MetadataBackup backUp(Scenario t) {
        return t.metadataLogOf(t.node(1)).backUp();
    }

    @Test
    void aLogThatIsNewerThanRestoredMetadataLeadsOnlyAfterARecovery() {
        try (var t = withOrders(simulated(1).roles("controller", "broker"), 2)) {
            var restores = t.nodes().stream().map(node -> node.disk().backUp("/data/__cluster_metadata-0")).toList();
            t.node(2).restart().restart().restart();
            t.producer().send(1).expectAcked(1);
            t.producer().send(1).expectAcked(1);
            t.nodes().forEach(SimulatedNode::kill);
            restores.forEach(Runnable::run);
            t.cluster().oracle().beforeQuorumRecovery(0);

            start(t, 1, 2);
            assertEquals(0, t.runFor(2_000).node(2).metric("kafka.server:type=ReplicaManager,name=LeaderCount"));

            start(t.recoverQuorumFrom(backUp(t)), 1, 2);
            t.consumer().expectReadsExactly(12);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 4.1, false", "2, 4.1, true", "3, 3.5, false"})
    void theReplicaThatReturnsLastHasTheMostRecords(long seed, String release, boolean uncleanElections) {
        try (var t = withOrders(simulated(seed).brokers(3).metadataVersion(release)
                .config("unclean.leader.election.enable", String.valueOf(uncleanElections)), 1, 2)) {
            MetadataBackup old = t.metadataLogOf(t.node(1).kill()).backUp();
            t.expectLeader(ORDERS, t.node(2));
            t.producer().send(20).expectAcked(20);
            start(t.recoverQuorumFrom(old), 1, 3);
            start(t.expectLeaderless(ORDERS, 20_000), 2);
            t.expectLeader(ORDERS, t.node(2));
            t.producer().send(1).expectAcked(1);
            t.consumer().expectReadsExactly(31);
        }
    }

    @Test
    void epochsAndProducerIdsOfTheLostMetadataAreNotUsedAgain() {
        try (var t = Scenario.on(simulated(4).brokers(1)).topic("orders", partitions(1))) {
            long intactEndOffset = backUp(t).endOffset();
            long intactBytes = t.cluster().node(1).disk().size(SEGMENT);
            for (int restarts = 0; restarts < 3; restarts++) {
                t.node(1).stop().start().awaitServing();
            }
            t.producer().send(1).expectAcked(1);
            PartitionImage lost = orders(t, 0);
            long lostBrokerEpoch = t.cluster().metadata().cluster().brokerEpoch(1);
            t.node(1).stop().disk().media().corrupt(SEGMENT, intactBytes + RecordBatch.HEADER_SIZE_BYTES, 1);
            t.expect(t.node(1).start()).failed("seedlog recover");
            t.cluster().oracle().beforeQuorumRecovery(intactEndOffset);
            t.metadataLogOf(t.node(1)).recoverFrom();
            start(t, 1);
            // With the id of the first producer, this record would pass for a duplicate.
            t.producer().send(1).expectAcked(1);
            t.node(1).kill().start();
            t.consumer().expectReadsExactly(2);
            assertTrue(orders(t, 0).leaderEpoch() > lost.leaderEpoch() + 1_000);
            assertTrue(orders(t, 0).partitionEpoch() > lost.partitionEpoch() + 1_000);
            assertTrue(t.cluster().metadata().cluster().brokerEpoch(1) > lostBrokerEpoch + 1_000);
        }
    }

    @Test
    void aSecondRecoveryFromTheSameCopyRepeatsNothingOfTheFirst() {
        try (var t = withOrders(simulated(5).brokers(1), 1)) {
            MetadataBackup old = backUp(t);
            int usedEpoch = -1;
            for (int recoveries = 0; recoveries < 2; recoveries++) {
                start(t.recoverQuorumFrom(old), 1);
                t.producer().send(1).expectAcked(1);
                assertTrue(orders(t, 0).leaderEpoch() > usedEpoch);
                usedEpoch = orders(t, 0).leaderEpoch();
            }
            t.consumer().expectReadsExactly(12);
        }
    }

    @Test
    void allVotersGetTheSameLogEvenIfTheCommandIsRepeated() {
        try (var t = withOrders(simulated(11).brokers(3), 1, 2)) {
            t.recoverQuorumFrom(backUp(t)).runFor(5_000).metadataLogOf(t.node(3)).recoverFrom();
            for (int id = 2; id <= 3; id++) {
                assertArrayEquals(t.cluster().node(1).disk().content(SEGMENT),
                        t.cluster().node(id).disk().content(SEGMENT));
            }
        }
    }

    /** Figure 8 of the Raft paper: a later leader commits a record of an earlier epoch, and appends nothing itself. */
    @Test
    void aCommittedRecordWinsAgainstAnUncommittedOneOfALaterEpoch() {
        try (var t = Scenario.on(simulated(12).controllers(1).brokers(3))
                .topic("orders", partitions(1), replicas(3), minIsr(2))) {
            ScenarioProducer producer = t.producer().send(10).expectAcked(10);
            MetadataBackup old = backUp(t);
            SimulatedNode first = t.leaderOf(ORDERS);
            SimulatedNode second = t.followersOf(ORDERS).get(0);
            SimulatedNode third = t.followersOf(ORDERS).get(1).stop();
            first.isolateFrom(second);
            producer.send(1);
            t.runFor(500);
            first.kill();
            t.expectLeader(ORDERS, second).awaitServing();
            t.runFor(500).producerPinnedTo(second).acksLeader().send(1).expectAcked(1);
            second.kill();
            first.heal().start();
            third.start();
            producer.expectAcked(11);
            start(t.runFor(6_000).recoverQuorumFrom(old), 1, 2, 3, 4);
            assertNotEquals(second, t.leaderOf(ORDERS));
            t.consumer().expectReadsExactly(11);
        }
    }

    @Test
    void aPartitionIsFoundOnTheBrokerThatItWasMovedTo() {
        try (var t = withOrders(simulated(6).brokers(3).shards(2), 1)) {
            MetadataBackup old = backUp(t);
            move(t, 3);
            t.producer().send(5).expectAcked(5);
            start(t.recoverQuorumFrom(old), 1, 2);
            start(t.expectLeaderless(ORDERS, 5_000), 3);
            t.expectLeader(ORDERS, t.node(3));
            t.consumer().expectReadsExactly(15);
        }
    }

    @Test
    void partitionsThatWereAddedAfterTheCopyReturn() {
        try (var t = withOrders(simulated(7).brokers(3), 1, 2)) {
            MetadataBackup old = backUp(t);
            t.operator().grow("orders", 4);
            t.producer().to("orders-3").send(5).expectAcked(5);
            start(t.recoverQuorumFrom(old), 1, 2, 3);
            t.producer().to("orders-3").send(1).expectAcked(1);
            t.consumer().expectReadsExactly(16);
        }
    }

    @Test
    void aPartitionThatIsAddedAgainBeginsAfterTheEpochsOfTheForgottenOne() {
        try (var t = withOrders(simulated(8).brokers(1), 1)) {
            start(t.recoverQuorumFrom(backUp(t)), 1);
            t.leaderOf(ORDERS);
            t.operator().grow("orders", 2);
            t.leaderOf("orders-1");
            assertEquals(orders(t, 0).leaderEpoch(), orders(t, 1).leaderEpoch());
        }
    }

    @ParameterizedTest
    @CsvSource({"9, true", "10, false"})
    void onlyTheOperatorAbandonsABrokerAndThenTheBestOtherLogLeads(long seed, boolean unregisters) {
        try (var t = withOrders(simulated(seed).controllers(1).brokers(3), 2, 3, 4)) {
            MetadataBackup old = backUp(t);
            t.node(2).stop();
            t.producer().send(5).expectAcked(5);
            start(t.recoverQuorumFrom(old), 1, 2, 3);
            t.expectLeaderless(ORDERS, 330_000);
            if (unregisters) {
                t.cluster().node(2).call(Api.UNREGISTER_BROKER, 0,
                        UnregisterBrokerRequest.builder().brokerId(4).build(), UnregisterBrokerResponse::read);
            } else {
                t.operator().electUncleanly(ORDERS);
            }
            t.expectLeader(ORDERS, t.node(3));
            t.consumer().expectReadsExactly(15);
        }
    }
}
