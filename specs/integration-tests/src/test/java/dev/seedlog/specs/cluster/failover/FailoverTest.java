package dev.seedlog.specs.cluster.failover;

import static dev.seedlog.specs.cluster.TopicRequests.knowsTopic;
import static dev.seedlog.specs.cluster.TopicRequests.metadataOf;
import static dev.seedlog.specs.cluster.TopicRequests.tryCreateTopic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * The time until a killed process is replaced. Similar signs without a kill cause at most an election. A session lasts
 * nine seconds.
 */
class FailoverTest {

    private static final Duration SESSION = Duration.ofSeconds(9);
    private static final Duration SOON = Duration.ofMillis(500);

    @AutoClose
    private SimulatedCluster cluster;

    private TopicClient topic;
    private SimulatedNode controller;

    /** Starts three nodes with both roles. One leads the quorum, and all have a replica of a partition. */
    private void begin(int leader, int... others) {
        cluster = ClusterDriver.simulated(3).brokers(3).start();
        controller = cluster.activeController();
        int[] replicas = new int[others.length + 1];
        replicas[0] = id(leader);
        for (int i = 0; i < others.length; i++) {
            replicas[i + 1] = id(others[i]);
        }
        topic = TopicClient.create(cluster,
                TopicSpec.named("orders").replicas(replicas).minInsyncReplicas(Math.min(2, replicas.length)));
        assertEquals(ErrorCode.NONE, topic.produce(replicas[0]));
        // The controller has received heartbeats of all brokers by then.
        cluster.runFor(Duration.ofSeconds(5));
    }

    /** The id of the active controller for 0, and of the others for 1 and 2. */
    private int id(int which) {
        return (controller.id() - 1 + which) % 3 + 1;
    }

    private SimNode machine(int which) {
        return cluster.node(id(which)).machine();
    }

    private List<SimNode> allBut(int which) {
        List<SimNode> others = new ArrayList<>();
        for (SimulatedNode node : cluster.nodes()) {
            if (node.id() != id(which)) {
                others.add(node.machine());
            }
        }
        return others;
    }

    private boolean seesItActive(int asked, int which) {
        return metadataOf(cluster.node(id(asked))).brokers().stream()
                .anyMatch(broker -> broker.nodeId() == id(which));
    }

    private long nanosUntil(String what, BooleanSupplier condition) {
        long begin = cluster.nowNanos();
        cluster.awaitUntil(what, condition);
        return cluster.nowNanos() - begin;
    }

    private void assertSoon(long nanos) {
        assertTrue(nanos < SOON.toNanos(), () -> "only after " + nanos / 1_000_000 + " ms");
    }

    @Test
    void aKilledLeaderIsReplacedBeforeItsSessionExpires() {
        begin(1, 2, 0);
        cluster.node(id(1)).kill();
        assertSoon(nanosUntil("another leads", () -> topic.describe(id(2)).leaderId() == id(2)));
        assertEquals(ErrorCode.NONE, topic.produce(id(2)));
    }

    @Test
    void aKilledControllerIsReplacedBeforeTheFetchTimeout() {
        begin(1, 2);
        cluster.node(id(0)).kill();
        assertSoon(nanosUntil("another decides", () -> {
            tryCreateTopic(cluster.node(id(1)), "new");
            return knowsTopic(cluster.node(id(1)), "new");
        }));
    }

    @Test
    void theNextControllerFencesTheBrokerOfAKilledCombinedNode() {
        begin(0, 1, 2);
        cluster.node(id(0)).kill();
        assertSoon(nanosUntil("another leads", () -> topic.describe(id(2)).leaderId() == id(1)));
        assertEquals(ErrorCode.NONE, topic.produce(id(1)));
    }

    @Test
    void aKilledFollowerDelaysAcknowledgementsOnlyShortly() {
        begin(0, 1, 2);
        cluster.node(id(2)).kill();
        assertSoon(nanosUntil("a record is acknowledged", () -> topic.produce(id(0)) == ErrorCode.NONE));
    }

    @Test
    void anIsolatedBrokerKeepsItsFullSession() {
        begin(1, 2, 0);
        cluster.node(id(1)).isolate();
        cluster.runFor(SESSION.minusSeconds(3));
        assertTrue(seesItActive(0, 1));
        assertEquals(id(1), topic.describe(id(0)).leaderId());
    }

    @Test
    void heartbeatsPreventFencingAfterBrokenConnections() {
        begin(1, 2, 0);
        cluster.world().network().refuseConnects(machine(1), true);
        allBut(1).forEach(other -> cluster.world().network().reset(other, machine(1)));
        for (int i = 0; i < 30; i++) {
            cluster.runFor(Duration.ofMillis(100));
            assertTrue(seesItActive(0, 1));
        }
    }

    @Test
    void aWronglyFencedBrokerServesAfterItsNextHeartbeat() {
        begin(1, 2, 0);
        cluster.world().network().refuseConnects(machine(1), true);
        allBut(1).forEach(other -> cluster.world().network().reset(other, machine(1)));
        cluster.world().network().partitionOneWay(List.of(machine(1)), allBut(1), Nanos.ofSeconds(3));
        cluster.awaitUntil("it is taken for dead", () -> !seesItActive(0, 1));
        cluster.heal();
        cluster.world().network().refuseConnects(machine(1), false);
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
        assertTrue(seesItActive(0, 1));
        assertEquals(1, topic.read(topic.describe(id(0)).leaderId()).size());
    }

    @Test
    void ofTwoKilledBrokersOneKeepsItsFullSession() {
        cluster = ClusterDriver.simulated(3).controllers(1).brokers(3).start();
        topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(2, 3, 4));
        cluster.runFor(Duration.ofSeconds(5));
        cluster.node(2).kill();
        cluster.node(3).kill();
        cluster.runFor(SOON);
        assertEquals(2, metadataOf(cluster.node(4)).brokers().size());
        cluster.runFor(SESSION);
        assertEquals(1, metadataOf(cluster.node(4)).brokers().size());
    }

    @Test
    void anIrreplaceableLeaderKeepsItsFullSession() {
        begin(1);
        cluster.node(id(1)).kill();
        cluster.runFor(SESSION.minusSeconds(3));
        assertTrue(seesItActive(0, 1), "no other broker can lead the partition");
        cluster.runFor(Duration.ofSeconds(4));
        assertFalse(seesItActive(0, 1));
    }

    @Test
    void aRestartedBrokerIsNotFencedForItsFormerProcess() {
        begin(1, 2, 0);
        cluster.node(id(1)).kill().start();
        cluster.awaitServing();
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
        for (int i = 0; i < 30; i++) {
            cluster.runFor(Duration.ofMillis(100));
            assertTrue(seesItActive(0, 1));
        }
    }
}
