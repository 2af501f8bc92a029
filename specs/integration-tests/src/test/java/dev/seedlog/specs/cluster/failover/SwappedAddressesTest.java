package dev.seedlog.specs.cluster.failover;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.cluster.ForeignNode;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.simworld.SimNetwork;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.specs.cluster.WritePauses;
import dev.seedlog.wire.frame.Dialect;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes whose names resolve to another node's address for a while. Nodes that imitate Kafka verify no identity. */
class SwappedAddressesTest {
    private static final Duration DNS_LAG = Duration.ofSeconds(4);

    @AutoClose
    private SimulatedCluster cluster;

    private void start(Dialect dialect, String... roles) {
        cluster = ClusterDriver.simulated(1).roles(roles).shards(2).build();
        cluster.node(2).speak(dialect);
        cluster.node(3).speak(dialect);
        cluster.start();
    }

    private void swap(SimNode one, SimNode other) {
        SimNetwork network = cluster.world().network();
        for (SimulatedNode node : cluster.nodes()) {
            network.reset(node.machine(), one);
            network.reset(node.machine(), other);
        }
        network.swapAddresses(one, other, DNS_LAG.toNanos());
    }

    @ParameterizedTest
    @EnumSource
    void votersElectALeaderAfterDnsIsUpdated(Dialect dialect) {
        start(dialect, "broker,controller", "broker,controller", "broker,controller");
        cluster.node(2).kill();
        cluster.node(3).kill();
        cluster.runFor(Duration.ofSeconds(10));
        swap(cluster.node(2).machine(), cluster.node(3).machine());
        cluster.node(2).start();
        cluster.node(3).start();
        cluster.runFor(Duration.ofSeconds(25));

        assertTrue(cluster.nodes().stream().allMatch(SimulatedNode::isReady));
        TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2, 3)).produceAll(1, 1);
    }

    @ParameterizedTest
    @CsvSource({"SEEDLOG, 6", "KAFKA_3_9, 9"})
    void followersFindTheirLeaderAfterDnsIsUpdated(Dialect dialect, int maxPauseSeconds) {
        start(dialect, "broker,controller", "broker", "broker");
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(2, 1, 3));
        topic.produceAll(2, 1);
        swap(cluster.node(2).machine(), cluster.node(3).machine());

        WritePauses.assertBelow(cluster, List.of(topic), 12, maxPauseSeconds);
    }

    @Test
    void aRequestIsNotForwardedToTheControllerOfAnotherCluster() {
        start(Dialect.SEEDLOG, "controller", "broker", "broker");
        SimNode foreign = ForeignNode.start(cluster.world(), 1);
        cluster.awaitUntil("the other cluster is running", () -> foreign.bootstrap() != null);
        swap(cluster.node(1).machine(), foreign);

        TopicClient.create(cluster, TopicSpec.named("orders").replicas(2, 3)).produceAll(2, 1);
    }
}
