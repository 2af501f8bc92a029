package dev.seedlog.sim.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each verb of a real cluster has its effect on the nodes, and a closed cluster leaves nothing behind. */
class RealClusterFaultsTest {

    private static RealCluster.Builder quickToFence() {
        return ClusterDriver.real()
                .config("broker.session.timeout.ms", "1500")
                .config("broker.heartbeat.interval.ms", "100")
                .config("offsets.topic.num.partitions", "2");
    }

    private static void connect(HostPort address) throws IOException {
        new Socket(address.host(), address.port()).close();
    }

    @Test
    void onlyAStopLeavesTheFileOfACleanShutdown() throws IOException {
        try (RealCluster cluster = ClusterDriver.real().topic("orders", 1, 1).start()) {
            RealClusterNode node = cluster.node(1);
            HostPort address = node.address();
            Path file = node.directory().resolve(".kafka_cleanshutdown");
            assertEquals(0, node.stop().exitStatus());
            assertTrue(Files.exists(file));
            assertEquals(137, node.restart().pause().kill().exitStatus());
            assertFalse(Files.exists(file));
            assertThrows(ConnectException.class, () -> connect(address));
            node.restart();
            connect(address);
            assertEquals(node, cluster.leaderOf("orders", 0));
        }
    }

    @Test
    void aPausedAndAnIsolatedLeaderAreReplacedAndReturn() throws IOException {
        try (RealCluster cluster = quickToFence().controllers(1).brokers(2).shards(2).topic("orders", 1, 2).start()) {
            RealClusterNode paused = cluster.leaderOf("orders", 0).pause();
            RealClusterNode second = cluster.leaderOf("orders", 0);
            assertNotEquals(paused, second);
            connect(paused.address());
            paused.resume();
            cluster.awaitUntil(() -> cluster.isrOf("orders", 0).size() == 2);

            second.isolate();
            cluster.awaitUntil(() -> cluster.isrOf("orders", 0).equals(List.of(paused.id())));
            connect(second.address());
            second.heal();
            cluster.awaitUntil(() -> cluster.isrOf("orders", 0).size() == 2);
            assertTrue(cluster.coordinatorOf("readers").isBroker());
            assertEquals(1, cluster.activeController().id());
        }
    }

    @Test
    void theFirstControllerOfDynamicVotersLeads() {
        try (RealCluster cluster = ClusterDriver.real().brokers(2).dynamicVoters().start()) {
            assertEquals(1, cluster.activeController().id());
        }
    }

    @Test
    void twoClustersShareNothingAndLeaveNothingBehind() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        RealClusterNode node;
        try (RealCluster one = ClusterDriver.real().topic("orders", 1, 1).start();
                RealCluster other = ClusterDriver.real().start()) {
            assertEquals(List.of(), other.isrOf("orders", 0));
            assertNotEquals(one.bootstrapServers(), other.bootstrapServers());
            node = one.node(1).pause();
        }
        assertFalse(Files.exists(node.directory().getParent()));
        assertThrows(ConnectException.class, () -> connect(node.address()));
        Set<Thread> left = new HashSet<>(Thread.getAllStackTraces().keySet());
        left.removeAll(before);
        left.removeIf(RealClusterFaultsTest::endsSoon);
        assertEquals(Set.of(), left);
    }

    @Test
    void aClosedClusterRejectsStartsAndWaits() {
        RealCluster cluster = ClusterDriver.real().start();
        cluster.close();
        cluster.close();
        assertThrows(IllegalStateException.class, cluster.node(1)::start);
        assertThrows(IllegalStateException.class, () -> cluster.leaderOf("orders", 0));
        assertFalse(Files.exists(cluster.node(1).directory()));
    }

    private static boolean endsSoon(Thread thread) {
        try {
            thread.join(10_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }

    @Test
    void anExitFailsTheTestUnlessItIsExpected() {
        try (RealCluster cluster = ClusterDriver.real().start()) {
            RealClusterNode node = cluster.node(1).stop().config("listener.security.protocol.map",
                    "PLAINTEXT:SSL,CONTROLLER:PLAINTEXT");
            assertEquals(2, node.start().awaitExit().exitStatus());
            ClusterFailure failure = assertThrows(ClusterFailure.class, node::restart);
            assertTrue(failure.getMessage().contains("needs a certificate"), failure.getMessage());
        }
    }
}
