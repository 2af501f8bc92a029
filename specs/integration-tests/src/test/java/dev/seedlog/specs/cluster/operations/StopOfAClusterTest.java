package dev.seedlog.specs.cluster.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each node of a cluster that is shut down exits cleanly before Docker would kill it, in virtual time. */
class StopOfAClusterTest {

    /** Docker's ten seconds, without two for the flush of a real disk. */
    private static final Duration GRACE = Duration.ofSeconds(8);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void nodeByNode(int turnOfActiveController) {
        try (SimulatedCluster cluster = threeNodes()) {
            List<SimulatedNode> order = new ArrayList<>(cluster.nodes());
            order.remove(cluster.activeController());
            order.add(turnOfActiveController, cluster.activeController());

            order.forEach(node -> stop(cluster, List.of(node)));
        }
    }

    @Test
    void allAtOnce() {
        try (SimulatedCluster cluster = threeNodes()) {
            stop(cluster, cluster.nodes());
        }
    }

    @Test
    void aNodeWhosePeersDoNotRespond() {
        try (SimulatedCluster cluster = threeNodes()) {
            stop(cluster, List.of(cluster.activeController().isolate()));
        }
    }

    @Test
    void aBrokerAfterItsController() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).roles("controller", "broker").start()) {
            cluster.nodes().forEach(node -> stop(cluster, List.of(node)));
        }
    }

    private static SimulatedCluster threeNodes() {
        String both = "broker,controller";
        return ClusterDriver.simulated(1).roles(both, both, both).topic("orders", 3, 3).start();
    }

    private static void stop(SimulatedCluster cluster, List<SimulatedNode> nodes) {
        nodes.forEach(SimulatedNode::beginStop);
        cluster.runFor(GRACE);
        for (SimulatedNode node : nodes) {
            assertFalse(node.isRunning(), node + " runs");
            assertEquals(0, node.exitStatus());
        }
    }
}
