package dev.seedlog.specs.cluster.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.TopicClient;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Brokers restart with new addresses, while DNS still returns their old addresses, as on Kubernetes. */
class StaleAddressRestartTest {

    private static final String DISCONNECTED =
            "kafka.controller:type=KafkaController,name=DisconnectedPeerCount,broker=1";

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1)
            .roles("broker", "broker", "broker", "controller")
            .config("leader.imbalance.check.interval.seconds", "2").start();
    private final TopicClient topic =
            TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2, 3).minInsyncReplicas(2));

    private SimulatedNode restart(int id, int staleSeconds) {
        SimulatedNode node = cluster.node(id).stop();
        cluster.world().network().changeAddress(node.machine(), Nanos.ofSeconds(staleSeconds));
        return node.start();
    }

    private void assertUnready(SimulatedNode node, int seconds) {
        cluster.assertHolds(Duration.ofSeconds(seconds), "the broker is neither ready nor a leader",
                () -> !node.isReady() && cluster.leaderOf("orders", 0) != node, () -> "ready: " + node.isReady());
    }

    @Test
    void aRollingRestartWaitsUntilThePeersCanConnect() {
        for (int id = 3; id >= 1; id--) {
            SimulatedNode node = restart(id, 30);
            assertUnready(node, 29);
            assertEquals(3, cluster.isrOf("orders", 0).size());
            topic.produceAll(cluster.leaderOf("orders", 0).id(), 1);
            cluster.runFor(Duration.ofSeconds(6));
            assertTrue(node.isReady());
        }
        cluster.awaitLeader("orders", 0, 1);
    }

    @Test
    void theWaitEndsButTheBrokerIsStillReportedAsUnreachable() {
        SimulatedNode node = restart(1, 140);
        assertTrue(node.server().whyNotReady().toString().contains("the node is starting"));
        assertUnready(node, 119);
        assertTrue(node.server().whyNotReady().contains("brokers [2, 3] have not connected to this broker yet"),
                node.server().whyNotReady()::toString);
        cluster.runFor(Duration.ofSeconds(6));
        assertTrue(node.isReady());
        assertEquals(2, cluster.node(4).metric(DISCONNECTED));

        cluster.awaitLeader("orders", 0, 1);
        assertEquals(0, cluster.node(4).metric(DISCONNECTED));
    }

    @Test
    void controlledShutdownChoosesAnUnreachableBrokerOnlyAsALastResort() {
        restart(1, 30);
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));

        cluster.node(2).stop();
        assertEquals(3, cluster.leaderOf("orders", 0).id());
        cluster.node(3).stop();
        assertEquals(1, cluster.leaderOf("orders", 0).id());
        cluster.runFor(Duration.ofSeconds(3));
        assertTrue(cluster.node(1).isReady(), "fenced peers are ignored");
    }

    @Test
    void aManualPreferredElectionIsRetriedUntilTheBrokerIsReachable() {
        restart(1, 15);
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));

        cluster.call(PlacementCalls.electPreferred(new TopicPartition("orders", 0)));

        assertEquals(0, cluster.node(4).metric(DISCONNECTED));
        cluster.awaitLeader("orders", 0, 1);
    }

    @Test
    void theWaitSurvivesAControllerRestartAndDoesNotRecur() {
        SimulatedNode node = restart(1, 30);
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
        cluster.node(4).restart();
        assertUnready(node, 15);
        cluster.awaitUntil(node::isReady);

        node.isolateFrom(cluster.node(3));
        cluster.node(3).restart();
        cluster.assertHolds(Duration.ofSeconds(10), "broker 1 stays ready", node::isReady, () -> "not ready");
        cluster.heal();
    }
}
