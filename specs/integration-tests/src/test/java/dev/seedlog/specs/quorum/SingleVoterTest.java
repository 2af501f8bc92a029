package dev.seedlog.specs.quorum;

import static dev.seedlog.specs.quorum.MetadataLogs.raftMetric;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A single controller keeps all acknowledged records through kills, power failures and restarts. */
class SingleVoterTest {

    private static final Map<String, String> MANY_SNAPSHOTS = Map.of(
            "metadata.log.max.record.bytes.between.snapshots", "2000", "metadata.log.max.snapshot.interval.ms", "100",
            "metadata.max.retention.bytes", "20000", "metadata.max.retention.ms", "1000");

    @AutoClose
    private SimulatedCluster cluster;

    private SimulatedNode node;
    private ConfigWrites writes;
    private int nextKey;

    /** The node listens for the requests of controllers only if it has quorum settings. */
    private static SimulatedCluster.Builder oneVoter(long seed, boolean hasSnapshots) {
        return ClusterDriver.simulated(seed).config("controller.quorum.bootstrap.servers", "broker:9093")
                .configs(hasSnapshots ? MANY_SNAPSHOTS : Map.of());
    }

    private void start(SimulatedCluster.Builder builder) {
        cluster = builder.build();
        node = cluster.node(1).format().start().awaitServing();
        writes = new ConfigWrites(cluster);
        nextKey = 0;
    }

    /** Sends this many writes, one every few milliseconds, unless the node ends. */
    private void sendWrites(int count) {
        for (int i = 0; i < count && node.isRunning(); i++) {
            writes.send(node, "key-" + nextKey++);
            cluster.runFor(Duration.ofNanos(1 + cluster.world().random("writes").nextInt(4_000_000)));
        }
    }

    private void writeAndSettle(int count) {
        sendWrites(count);
        cluster.runFor(Duration.ofSeconds(1));
    }

    @Test
    void formatsItsDirectoryAndDecides() {
        start(oneVoter(1, false));
        writeAndSettle(10);
        assertEquals(10, writes.acknowledged().size());
        assertEquals(List.of(), writes.missingOn(node));
    }

    @Test
    void respondsOnlyAfterTheFlush() {
        start(oneVoter(2, false).config("metadata.max.idle.interval.ms", "0"));
        cluster.runFor(Duration.ofSeconds(1));
        long endOffset = raftMetric(node, "log-end-offset");
        node.disk().faults().stick();
        writes.send(node, "key");
        cluster.runFor(Duration.ofSeconds(1));
        assertTrue(raftMetric(node, "log-end-offset") > endOffset);
        assertEquals(Set.of(), writes.acknowledged(), "responded before the flush");

        node.powerCut().disk().faults().unstick();
        node.start().awaitServing();
        assertEquals(Set.of(), writes.acknowledged());
    }

    @Test
    void startsANewEpochAfterEachRestart() {
        start(oneVoter(3, false));
        long first = raftMetric(node, "current-epoch");
        node.kill().start().awaitServing();
        assertTrue(raftMetric(node, "current-epoch") > first, "the controller resumed its old epoch");
    }

    @Test
    void losesNothingByACleanStop() {
        start(oneVoter(4, true));
        writeAndSettle(100);
        ConfigsImage before = node.metadata().configs();
        node.stop().start().awaitServing();
        assertEquals(before, node.metadata().configs());
    }

    /** Its log may be closed by the time it is open, so the replica must not join the quorum. */
    @Test
    void stopsWhileItsLogIsOpened() {
        start(oneVoter(5, false));
        int epoch = cluster.lastElection().epoch();
        node.kill().start();
        cluster.stepUntil("the metadata log is being opened", () -> MetadataLogs.isOpening(node));
        node.beginStop();
        cluster.stepUntil("the node ends", () -> {
            assertFalse(node.isRunning() && MetadataLogs.isOpen(node));
            return !node.isRunning();
        });
        assertEquals(0, node.exitStatus());
        assertEquals(epoch, cluster.lastElection().epoch());
    }

    @Test
    void recoversALogWithACorruptTopicId() {
        start(oneVoter(6, false));
        node.kill().disk().media().corrupt(MetadataLogs.DIRECTORY + "/partition.metadata", 0, 0xFF);
        node.start().awaitServing();
        sendWrites(10);
        node.powerCut().start().awaitServing();
        assertEquals(List.of(), writes.missingOn(node));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void killsAndPowerCutsLoseNoAcknowledgedRecord(boolean hasSnapshots) {
        int acknowledged = 0;
        boolean isLogReleased = false;
        for (long seed = 0; seed < 60; seed++) {
            start(oneVoter(seed, hasSnapshots).randomConditions());
            for (int life = 0; life < 6; life++) {
                sendWrites(30);
                isLogReleased |= MetadataLogs.startOffset(node) > 0;
                crashWhileWriting();
                node.start().awaitServing();
                assertEquals(List.of(), writes.missingOn(node), "lost in seed " + seed + ", life " + life);
            }
            acknowledged += writes.acknowledged().size();
            cluster.close();
        }
        assertTrue(acknowledged > 2_000, "only " + acknowledged + " writes were acknowledged");
        assertEquals(hasSnapshots, isLogReleased, "snapshots must replace the log only if they are enabled");
    }

    private void crashWhileWriting() {
        switch (cluster.world().random("crashes").nextInt(4)) {
            case 0 -> node.kill();
            case 1 -> node.powerCut();
            case 2 -> node.machine().killInWritingTurn();
            default -> node.powerCutInWritingTurn();
        }
        sendWrites(20);
        node.kill();
    }

    @Test
    void aSnapshotAndTheRemainingLogMatchTheWholeLog() {
        assertEquals(configsAfterAKill(false), configsAfterAKill(true));
    }

    private ConfigsImage configsAfterAKill(boolean hasSnapshots) {
        start(oneVoter(5, hasSnapshots));
        writeAndSettle(200);
        ConfigsImage before = node.metadata().configs();
        node.kill().start().awaitServing();
        assertEquals(before, node.metadata().configs());
        cluster.close();
        return before;
    }
}
