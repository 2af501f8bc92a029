package dev.seedlog.sim.scenario;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.TopicOption.minIsr;
import static dev.seedlog.sim.scenario.TopicOption.partitions;
import static dev.seedlog.sim.scenario.TopicOption.replicas;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Corrupt metadata logs are repaired automatically, and an operator rebuilds a lost quorum. */
class QuorumScenariosTest {

    private static final String SNAPSHOT_BYTES = "metadata.log.max.record.bytes.between.snapshots";

    private static Scenario withOrders(SimulatedCluster.Builder cluster) {
        Scenario t = Scenario.on(cluster).topic("orders", partitions(1), replicas(3), minIsr(2));
        t.producer().acksAll().send(10).expectAcked(10);
        return t;
    }

    @Test
    void aCorruptLeaderResignsAndIsRepairedWhileItRuns() {
        try (var t = withOrders(simulated(1).brokers(3))) {
            SimulatedNode leader = t.controller();
            t.metadataLogOf(leader).corruptFirstBatch().expectRepaired();
            SimulatedNode killed = t.expectControllerOtherThan(leader).kill();
            // The next election needs the vote of the repaired node.
            t.expectElection();
            t.expect(killed).fenced();
            t.topic("payments", replicas(1)).consumer().expectReadsExactly(10);
        }
    }

    @Test
    void aDynamicVoterRepairsASnapshotThatItFindsCorruptAtItsStart() {
        try (var t = withOrders(simulated(2).brokers(3).dynamicVoters().config(SNAPSHOT_BYTES, "500"))) {
            t.voters().add(t.node(2)).add(t.node(3));
            t.metadataLogOf(t.node(2).stop()).corruptSnapshot();
            t.metadataLogOf(t.node(2).start().awaitServing()).expectRepaired();
            t.node(1).kill();
            t.expectElection();
            t.consumer().expectReadsExactly(10);
        }
    }

    @Test
    void aLeaderThatCannotMarkTheCommitOfItsRemovalDoesNotConfirmIt() {
        try (var t =
                Scenario.on(simulated(7).brokers(2).dynamicVoters().config("metadata.max.idle.interval.ms", "0"))) {
            t.voters().add(t.node(2));
            t.runFor(1_000);
            t.node(1).allowExit().disk().faults().where(path -> path.endsWith(".seedlog_committed_offset"))
                    .failWrites(1_000);
            t.voters().remove(t.node(1)).expect(t.node(2));
        }
    }

    @Test
    void aBrokerRepairsItsCopyAndKeepsItsPartitions() {
        try (var t = withOrders(simulated(3).brokers(3).controllers(1).config(SNAPSHOT_BYTES, "500"))) {
            SimulatedNode leader = t.leaderOf("orders-0");
            t.metadataLogOf(leader).corruptSnapshot().expectRepaired();
            t.topic("payments").expectLeader("orders-0", leader);
            t.consumer().expectReadsExactly(10);
        }
    }

    @Test
    void aSoleVoterWithACorruptSnapshotStopsAndIsRecoveredFromItsLog() {
        try (var t =
                Scenario.on(simulated(4).brokers(1).config(SNAPSHOT_BYTES, "500")).topic("orders", partitions(1))) {
            t.producer().acksAll().send(10).expectAcked(10);
            t.metadataLogOf(t.node(1).stop()).corruptSnapshot();
            t.expect(t.node(1).start()).failed("no other voter has a copy");
            t.metadataLogOf(t.node(1)).recoverFrom();
            t.node(1).start().awaitServing();
            t.consumer().expectReadsExactly(10);
        }
    }

    /** Seed 424727911711: a torn write zeroed one batch's base offset, and cut the next batch short. */
    @Test
    void aTornBaseOffsetDoesNotStopASoleVoter() {
        try (var t = Scenario.on(simulated(4).brokers(1)).topic("orders", partitions(1))) {
            var disk = t.node(1).kill().disk();
            String segment = LogFileNames.file("/data/__cluster_metadata-0", 0, LogFileNames.LOG);
            byte[] log = disk.content(segment);
            int firstBatchBytes = RecordBatch.LENGTH_PREFIX_BYTES + ByteBuffer.wrap(log).getInt(Long.BYTES);
            int tornBytes = firstBatchBytes + RecordBatch.HEADER_SIZE_BYTES;
            disk.overwrite(segment,
                    ByteBuffer.allocate(log.length + tornBytes).put(log).put(log, 0, tornBytes).array());

            t.node(1).start().awaitServing();

            t.producer().acksAll().send(10).expectAcked(10);
        }
    }

    @Test
    void staticVotersAreRebuiltFromTheNewerCopyOfABroker() {
        try (var t = withOrders(simulated(5).brokers(3).controllers(3).config(SNAPSHOT_BYTES, "500"))) {
            t.node(1).stop();
            t.topic("payments", partitions(1)).runFor(1_000);
            List.of(4, 5, 6).forEach(id -> t.node(id).kill());
            List.of(2, 3).forEach(id -> t.node(id).loseDisk());
            List.of(3, 2, 1).forEach(id -> t.metadataLogOf(t.node(id)).recoverFrom(t.node(4)));
            t.nodes().forEach(SimulatedNode::start);
            t.expectElection();
            t.topic("refunds").leaderOf("payments-0");
            t.consumer().expectReadsExactly(10);
        }
    }

    @Test
    void theOnlySurvivorOfBothRolesServesItsRecordsAgain() {
        try (var t = withOrders(simulated(7).brokers(3))) {
            t.runFor(1_000).node(1).kill();
            List.of(2, 3).forEach(id -> t.node(id).loseDisk());
            t.metadataLogOf(t.node(1)).recoverFrom();
            List.of(2, 3).forEach(id -> t.metadataLogOf(t.node(id)).recoverFrom(t.node(1)));
            t.node(1).start();
            t.node(2).start().awaitServing();
            // The controller cannot know that node 3 has lost its records.
            t.expectLeaderless("orders-0", 5_000).node(3).start();
            t.expect(t.expectLeader("orders-0", t.node(1))).inSync("orders-0");
            t.consumer().expectReadsExactly(10);
        }
    }

    @Test
    void dynamicVotersAreRebuiltAroundTheSurvivor() {
        try (var t = withOrders(simulated(6).brokers(3).controllers(3).dynamicVoters())) {
            t.voters().add(t.node(2)).add(t.node(3));
            t.runFor(1_000);
            List.of(1, 2).forEach(id -> t.node(id).loseDisk());
            t.metadataLogOf(t.node(3).kill()).recoverFrom();
            List.of(1, 2, 3).forEach(id -> t.node(id).start());
            t.expectController(t.node(3)).voters().expect(t.node(3)).add(t.node(1)).add(t.node(2));
            t.topic("payments").consumer().expectReadsExactly(10);
        }
    }
}
