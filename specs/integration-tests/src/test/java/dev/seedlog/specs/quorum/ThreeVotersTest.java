package dev.seedlog.specs.quorum;

import static dev.seedlog.specs.quorum.MetadataLogs.raftMetric;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.raft.QuorumStateFile;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.simworld.disk.SimDisk;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three controllers elect a leader, and the others follow it. */
class ThreeVotersTest {

    @AutoClose
    private SimulatedCluster cluster;

    private ConfigWrites writes;

    /**
     * The voters keep no data before their newest snapshot, except the previous snapshot, and write no idle records.
     */
    private static SimulatedCluster.Builder threeVoters(long seed) {
        return ClusterDriver.simulated(seed).randomConditions().roles("controller", "controller", "controller")
                .config("metadata.max.retention.bytes", "0").config("metadata.max.idle.interval.ms", "0");
    }

    private void start(SimulatedCluster.Builder builder) {
        cluster = builder.start();
        writes = new ConfigWrites(cluster);
    }

    private void startWithSnapshotsEachSecond() {
        start(threeVoters(7).config("metadata.log.max.snapshot.interval.ms", "1000"));
    }

    private SimulatedNode aFollower() {
        return cluster.node(cluster.activeController().id() % 3 + 1);
    }

    @Test
    void electALeader() {
        start(threeVoters(1));
        writes.write("first");
        writes.awaitAppliedByAll();
        SimulatedNode leader = cluster.activeController();
        for (SimulatedNode node : cluster.nodes()) {
            assertEquals(raftMetric(leader, "current-epoch"), raftMetric(node, "current-epoch"));
            assertEquals(leader.id(), raftMetric(node, "current-leader"));
        }
        assertEquals(3, raftMetric(leader, "number-of-voters"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19})
    void electANewLeaderAfterAFailure(int seed) {
        start(threeVoters(seed));
        writes.write("first");
        SimulatedNode old = cluster.activeController().powerCut();
        assertNotEquals(old, cluster.activeController());
        writes.write("second");
        old.start();
        writes.awaitAppliedByAll();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112, 113, 114})
    void keepAcknowledgedChangesThroughConsecutivePowerCuts(int seed) {
        start(threeVoters(seed));
        for (int round = 0; round < 5; round++) {
            writes.write("round-" + round);
            SimulatedNode leader = cluster.activeController();
            SimulatedNode victim = cluster.node(1 + cluster.world().random("victims").nextInt(3));
            victim.powerCutInWritingTurn();
            writes.send(leader, "after-" + round);
            cluster.runFor(Duration.ofSeconds(3));
            if (!victim.isRunning()) {
                victim.start();
            }
        }
        writes.awaitAppliedByAll();
    }

    /** A voter that gets the same vote request again in an epoch gives the same response, even after a crash. */
    @ParameterizedTest
    @ValueSource(ints = {200, 201, 202, 203, 204, 205, 206, 207, 208, 209})
    void aVoteThatAKilledProcessLeftIsDurableBeforeTheNextOneRepeatsIt(int seed) {
        cluster = threeVoters(seed).build();
        cluster.nodes().forEach(SimulatedNode::format);
        cluster.nodes().forEach(SimulatedNode::start);
        SimulatedNode voter = cluster.node(1);
        SimDisk disk = voter.disk();
        String path = MetadataLogs.DIRECTORY + "/" + QuorumStateFile.NAME;
        cluster.stepUntil("the vote is written and not flushed",
                () -> disk.isDirectory(MetadataLogs.DIRECTORY)
                        && disk.names(MetadataLogs.DIRECTORY, false).contains(QuorumStateFile.NAME)
                        && !Arrays.equals(disk.content(path), disk.durableContent(path)) && MetadataLogs.isOpen(voter));
        disk.faults().stick();
        cluster.runFor(Duration.ofMillis(10));
        voter.kill();
        disk.faults().unstick();
        byte[] left = disk.content(path);

        voter.start();
        cluster.stepUntil("the next process takes part in the quorum", () -> MetadataLogs.isOpen(voter));
        assertArrayEquals(left, disk.durableContent(path));
    }

    @Test
    void aNewVoterLoadsASnapshot() {
        startWithSnapshotsEachSecond();
        SimulatedNode late = aFollower().loseDisk();
        for (int i = 0; i < 5; i++) {
            writes.write("key-" + i);
        }
        cluster.runFor(Duration.ofSeconds(2));

        late.format().start();
        cluster.stepUntil("the new node has the last write", () -> ConfigWrites.isApplied(late, "key-4"));
        assertTrue(MetadataLogs.startOffset(late) > 0, "the node did not start with a snapshot");
        writes.awaitAppliedByAll();
    }

    /** A crash during retention restores the previous log start offset, but not the snapshot at that offset. */
    @Test
    void aDivergedVoterCatchesUpFromALeaderWithoutASnapshotAtItsLogStart() {
        startWithSnapshotsEachSecond();
        writes.write("committed");
        writes.awaitAppliedByAll();
        SimulatedNode diverged = cluster.activeController();
        List<SimulatedNode> others = cluster.nodes().stream().filter(node -> node != diverged).toList();
        others.forEach(diverged::isolateFrom);
        for (int i = 0; i < 30; i++) {
            new ConfigWrites(cluster).send(diverged, "uncommitted-" + i);
        }
        cluster.runFor(Duration.ofSeconds(10));
        writes.write("before-crash");
        cluster.runFor(Duration.ofSeconds(2));
        writes.send(cluster.activeController(), "triggers-retention");
        killWhenOldestSnapshotIsDeleted(others);

        others.forEach(voter -> voter.config("metadata.log.max.snapshot.interval.ms", "3600000").start());
        writes.write("after-crash");
        cluster.heal();
        writes.awaitAppliedByAll();
    }

    private void killWhenOldestSnapshotIsDeleted(List<SimulatedNode> voters) {
        Map<SimulatedNode, String> running = new LinkedHashMap<>();
        voters.forEach(voter -> running.put(voter, oldestSnapshot(voter)));
        Predicate<SimulatedNode> hasDeleted = voter -> !oldestSnapshot(voter).equals(running.get(voter));
        while (!running.isEmpty()) {
            cluster.stepUntil("a voter deletes a snapshot", () -> running.keySet().stream().anyMatch(hasDeleted));
            running.keySet().stream().filter(hasDeleted).toList().forEach(voter -> running.remove(voter.stickDisk()));
        }
        cluster.runFor(Duration.ofMillis(10));
        voters.forEach(voter -> voter.kill().unstickDisk());
    }

    private static String oldestSnapshot(SimulatedNode node) {
        return node.disk().names(MetadataLogs.DIRECTORY, false).stream()
                .filter(name -> name.endsWith(SnapshotId.SUFFIX)).sorted().findFirst().orElseThrow();
    }

    @Test
    void aVoterKilledAfterLoadingASnapshotContinuesFromIt() {
        startWithSnapshotsEachSecond();
        writes.write("first");
        writes.awaitAppliedByAll();
        SimulatedNode late = aFollower().kill();
        // The snapshots are of a later epoch than the log of the killed voter.
        cluster.activeController().kill().start();
        for (String key : List.of("second", "third")) {
            writes.write(key);
            cluster.runFor(Duration.ofSeconds(2));
        }
        late.start();
        cluster.stepUntil("it has the snapshot and nothing after it", () -> ConfigWrites.isApplied(late, "third"));
        assertEquals(raftMetric(late, "log-end-offset"), MetadataLogs.startOffset(late));

        late.kill().start();
        writes.write("fourth");
        writes.awaitAppliedByAll();
    }
}
