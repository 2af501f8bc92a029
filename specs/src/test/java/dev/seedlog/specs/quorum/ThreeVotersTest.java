package dev.seedlog.specs.quorum;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.quorum.RaftDriver;
import dev.seedlog.raft.QuorumStateFile;
import dev.seedlog.simworld.SimDisk;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.simworld.SimWorld;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Three controllers elect a leader, and the others follow it. */
class ThreeVotersTest {

    private static final long MINUTE = 60_000_000_000L;

    private final String[] hosts = {"one", "two", "three"};
    private final List<SimNode> machines = new ArrayList<>();
    private final QuorumNode[] nodes = new QuorumNode[hosts.length];
    private final TreeMap<String, String> acknowledged = new TreeMap<>();
    private SimWorld world;

    private void begin(long seed) {
        world = new SimWorld(seed, SimOptions.drawn(new SeededRandom(seed)));
        machines.clear();
        acknowledged.clear();
        for (int i = 0; i < hosts.length; i++) {
            machines.add(world.node(hosts[i]));
            machines.get(i).disk().provide(QuorumNode.DIRECTORY);
            start(i);
        }
    }

    private void start(int number) {
        nodes[number] = null;
        machines.get(number).start(1, (env, control) -> nodes[number] = new QuorumNode(env, control,
                QuorumNodeSetup.oneOf(number + 1, hosts).keepingLittle(), hosts[number]));
    }

    private void await(String what, BooleanSupplier condition) {
        assertTrue(world.runUntil(condition, MINUTE), () -> "not within a minute: " + what + describe());
    }

    private String describe() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < nodes.length; i++) {
            text.append("; ").append(machines.get(i)).append(machines.get(i).running() ? " runs" : " does not run")
                    .append(' ').append(machines.get(i).fatalReason());
            if (nodes[i] != null && nodes[i].quorum != null) {
                text.append(", ").append(nodes[i].quorum.driver().state()).append(", ")
                        .append(nodes[i].quorum.driver().quorumState()).append(", ends at ")
                        .append(nodes[i].quorum.driver().endOffset());
            }
        }
        return text.toString();
    }

    private int leader() {
        for (int i = 0; i < nodes.length; i++) {
            if (machines.get(i).running() && nodes[i] != null && nodes[i].active()) {
                return i;
            }
        }
        return -1;
    }

    private boolean takesPart(int number) {
        return nodes[number] != null && nodes[number].quorum != null
                && nodes[number].quorum.driver().state() == RaftDriver.State.RUNNING;
    }

    private boolean allHave(Map<String, String> expected) {
        for (int i = 0; i < nodes.length; i++) {
            for (Map.Entry<String, String> entry : expected.entrySet()) {
                if (machines.get(i).running() && !entry.getValue().equals(nodes[i].get(entry.getKey()))) {
                    return false;
                }
            }
        }
        return true;
    }

    private void setOne(String key) {
        nodes[leader()].set(key, "value of " + key, acknowledged);
        await(key + " is acknowledged", () -> acknowledged.containsKey(key));
    }

    @Test
    void electALeader() {
        begin(1);
        await("one decides", () -> leader() >= 0);
        setOne("first");
        await("all have read it", () -> allHave(acknowledged));
        int epoch = nodes[leader()].quorum.driver().quorumState().epoch();
        for (QuorumNode node : nodes) {
            assertEquals(epoch, node.quorum.driver().quorumState().epoch());
            assertEquals(leader() + 1, node.quorum.driver().quorumState().leaderId());
        }
        assertEquals(3, nodes[leader()].quorum.describe().voters().size());
    }

    @Test
    void electANewLeaderAfterAFailure() {
        for (long seed = 0; seed < 20; seed++) {
            begin(seed);
            await("one decides", () -> leader() >= 0);
            setOne("first");
            int old = leader();
            machines.get(old).powerCut();
            await("another decides", () -> leader() >= 0);
            assertNotEquals(old, leader());
            setOne("second");
            start(old);
            await("all have read both, in seed " + seed, () -> allHave(acknowledged));
        }
    }

    @Test
    void keepAcknowledgedChangesThroughConsecutivePowerCuts() {
        for (long seed = 100; seed < 115; seed++) {
            begin(seed);
            for (int round = 0; round < 5; round++) {
                await("one decides", () -> leader() >= 0);
                setOne("round-" + round);
                int victim = world.random("victims").nextInt(hosts.length);
                machines.get(victim).powerCutInWritingTurn();
                nodes[leader()].set("after-" + round, "x", new TreeMap<>());
                world.runFor(3_000_000_000L);
                if (!machines.get(victim).running()) {
                    start(victim);
                }
            }
            await("all have read everything, in seed " + seed, () -> allHave(acknowledged));
        }
    }

    /** A voter that gets the same vote request again in an epoch gives the same response, even after a crash. */
    @Test
    void aVoteThatAKilledProcessLeftIsDurableBeforeTheNextOneRepeatsIt() {
        String log = QuorumNode.DIRECTORY + "/__cluster_metadata-0";
        String path = log + "/" + QuorumStateFile.NAME;
        for (long seed = 200; seed < 210; seed++) {
            begin(seed);
            SimDisk disk = machines.get(0).disk();
            await("it has voted, and no power cut must come yet",
                    () -> takesPart(0) && disk.names(log, false).contains(QuorumStateFile.NAME)
                            && !Arrays.equals(disk.content(path), disk.durableContent(path)));
            disk.faults().stick();
            world.runFor(10_000_000);
            machines.get(0).kill();
            disk.faults().unstick();
            byte[] left = disk.content(path);
            start(0);
            await("the next process goes on", () -> takesPart(0));
            assertArrayEquals(left, disk.durableContent(path), "in seed " + seed);
        }
    }

    @Test
    void aNewVoterLoadsASnapshot() {
        begin(7);
        await("one decides", () -> leader() >= 0);
        int late = (leader() + 1) % hosts.length;
        machines.get(late).powerCut();
        machines.get(late).disk().wipe();
        for (int i = 0; i < 5; i++) {
            setOne("key-" + i);
        }
        nodes[leader()].snapshot();
        world.runFor(2_000_000_000L);
        machines.get(late).disk().provide(QuorumNode.DIRECTORY);
        start(late);
        await("the new node has all records", () -> nodes[late] != null && nodes[late].quorum != null
                && allHave(acknowledged));
        assertTrue(nodes[late].quorum.driver().log().logStartOffset() > 0, "the node did not start with a snapshot");
    }

    @Test
    void aVoterKilledAfterLoadingASnapshotContinuesFromIt() {
        begin(7);
        await("one decides", () -> leader() >= 0);
        setOne("first");
        await("all have read it", () -> allHave(acknowledged));
        int late = (leader() + 1) % hosts.length;
        machines.get(late).kill();
        int old = leader();
        machines.get(old).kill();
        start(old);
        await("one decides in another epoch", () -> leader() >= 0);
        for (String key : List.of("second", "third")) {
            setOne(key);
            nodes[leader()].snapshot();
            world.runFor(2_000_000_000L);
        }
        start(late);
        await("it has the snapshot and nothing behind it", () -> nodes[late] != null && nodes[late].quorum != null
                && nodes[late].get("third") != null);
        PartitionLog log = nodes[late].quorum.driver().log();
        assertEquals(log.logEndOffset(), log.logStartOffset());
        machines.get(late).kill();
        start(late);
        setOne("fourth");
        await("it goes on", () -> nodes[late] != null && nodes[late].quorum != null && allHave(acknowledged));
    }
}
