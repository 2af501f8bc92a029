package dev.seedlog.specs.cluster.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.simworld.SimNetwork;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.specs.cluster.WritePauses;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ListPartitionReassignmentsRequest;
import dev.seedlog.wire.message.ListPartitionReassignmentsResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Bounds the pause of writes when a network fault hits one node. The node leads one partition, follows a second
 * partition, and has no replica of a third partition.
 */
class NetworkFailuresTest {
    private static final long FOREVER_NANOS = Nanos.ofSeconds(3_600);

    @AutoClose
    private SimulatedCluster cluster;
    private SimNetwork network;
    private SimulatedNode victim;
    private List<SimNode> others;
    private List<TopicClient> topics;

    /** The victim's role in the controller quorum. */
    enum Victim {
        STANDBY_CONTROLLER, ACTIVE_CONTROLLER
    }

    private void start(Victim role) {
        cluster = ClusterDriver.simulated(1).brokers(3).shards(2).start();
        network = cluster.world().network();
        int controller = cluster.activeController().id();
        int id = role == Victim.ACTIVE_CONTROLLER ? controller : controller % 3 + 1;
        int second = id % 3 + 1;
        int third = second % 3 + 1;
        victim = cluster.node(id);
        others = List.of(cluster.node(second).machine(), cluster.node(third).machine());
        topics = List.of(topic("led", id, third, second), topic("followed", second, id, third),
                topic("unaffected", second, third));
    }

    private TopicClient topic(String name, int... replicas) {
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named(name).replicas(replicas).minInsyncReplicas(2));
        topic.produceAll(replicas[0], 1);
        return topic;
    }

    private void assertPausesBelow(int ledSeconds, int followedSeconds) {
        WritePauses.assertBelow(cluster, topics, Math.max(ledSeconds, followedSeconds) + 2, ledSeconds,
                followedSeconds, 1);
    }

    private void failDns(long delayNanos) {
        cluster.nodes().forEach(node -> network.disruptDns(node.machine(), delayNanos, true, FOREVER_NANOS));
    }

    private void resetConnections() {
        others.forEach(other -> network.reset(victim.machine(), other));
    }

    private void dropFirewallState() {
        others.forEach(other -> network.silence(victim.machine(), other));
    }

    @ParameterizedTest
    @EnumSource
    void nodesReconnectWhileDnsFails(Victim role) {
        start(role);
        failDns(0);
        resetConnections();
        assertPausesBelow(1, 1);
    }

    @ParameterizedTest
    @EnumSource
    void aKilledNodeFailsOverWhileDnsHangs(Victim role) {
        start(role);
        failDns(FOREVER_NANOS);
        victim.kill();
        assertPausesBelow(3, 3);
    }

    @ParameterizedTest
    @EnumSource
    void anUnresponsiveAddressIsSkipped(Victim role) {
        start(role);
        network.changeAddress(victim.machine(), 0);
        cluster.runFor(Duration.ofMillis(1));
        network.addDeadAddress(victim.machine());
        resetConnections();
        assertPausesBelow(1, 1);
    }

    @ParameterizedTest
    @EnumSource
    void aNewAddressIsUsedAsSoonAsDnsReturnsIt(Victim role) {
        start(role);
        network.changeAddress(victim.machine(), Nanos.ofSeconds(2));
        resetConnections();
        assertPausesBelow(4, 1);
    }

    @ParameterizedTest
    @EnumSource
    void replicationResumesAfterAFirewallDropsItsState(Victim role) {
        start(role);
        dropFirewallState();
        assertPausesBelow(5, 5);
    }

    @ParameterizedTest
    @EnumSource
    void aVanishedHostCausesNoSecondPauseWhenItReturns(Victim role) {
        start(role);
        WritePauses.assertBelow(cluster, topics, 1, 1, 1, 1);
        network.partitionWithBackoff(List.of(victim.machine()), others, Nanos.ofSeconds(15));
        assertPausesBelow(12, 12);
        WritePauses.assertBelow(cluster, topics, 8, 1, 1, 1);
        assertEquals(3, cluster.isrOf("followed", 0).size());
    }

    @Test
    void aRequestDoesNotWaitForItsTimeoutOnADeadIdleConnection() {
        start(Victim.STANDBY_CONTROLLER);
        Runnable forward = () -> victim.call(Api.LIST_PARTITION_REASSIGNMENTS, 0,
                ListPartitionReassignmentsRequest.builder().build(), ListPartitionReassignmentsResponse::read);
        forward.run();
        cluster.runFor(Duration.ofSeconds(11));
        dropFirewallState();
        long startNanos = cluster.nowNanos();
        forward.run();
        assertTrue(cluster.nowNanos() - startNanos < Nanos.ofSeconds(5));
    }

    @Test
    void aFetcherOnTheWrongShardKeepsItsConnectionUntilItHasAnother() {
        cluster = ClusterDriver.simulated(1).roles("broker", "broker", "broker", "controller").shards(3).start();
        TopicClient topic = topic("orders", 1, 2, 3);
        WireClient producer = cluster.node(1).connect();
        cluster.runFor(Duration.ofMillis(100));
        SimWorld world = cluster.world();
        world.network().refuseConnects(cluster.node(1).machine(), true);
        for (int i = 0; i < 2_000 && world.hits().count(Hits.Kind.REFUSED) == 0; i++) {
            assertEquals(0, DataPath.produce(producer, topic.name(), 0, DataPath.batch(1)).errorCode());
        }
        assertTrue(world.hits().count(Hits.Kind.REFUSED) > 0, "no fetcher tried to reconnect");
        assertEquals(0, DataPath.produce(producer, topic.name(), 0, DataPath.batch(1)).errorCode());
        world.network().refuseConnects(cluster.node(1).machine(), false);
    }

    /**
     * The first link has a round trip of 5 s. The other links need about 10 s for each batch. Without chunks, the batch
     * arrives in one piece, which looks like a leader that is slow to respond.
     */
    @ParameterizedTest
    @CsvSource({"2500, 1000000, 0, 2", "1, 1, 1000, 2", "1, 1, 0, 1"})
    void slowLinksKeepReplicating(long latencyMs, long bytesPerMs, int chunkedPermille, int slowFollowers) {
        cluster = ClusterDriver.simulated(1).roles("broker", "broker", "broker", "controller")
                .options(SimOptions.calm().withLinkConditions(0, chunkedPermille)).start();
        network = cluster.world().network();
        TopicClient topic = topic("orders", 1, 2, 3);
        SimNode leader = cluster.node(1).machine();
        long divisor = Math.max(1, cluster.world().options().network().bytesPerMilli() / bytesPerMs);
        long latencyNanos = Nanos.ofMillis(latencyMs);
        for (int i = 0; i < slowFollowers; i++) {
            SimNode follower = cluster.node(2 + i).machine();
            network.setLatency(leader, follower, latencyNanos, latencyNanos);
            network.setLatency(follower, leader, latencyNanos, latencyNanos);
            network.degrade(leader, follower, 1, divisor, FOREVER_NANOS);
        }
        for (int batch = 0; batch < 5; batch++) {
            ProduceRequest request = DataPath.produceRequest("orders", topic.id(), 0, (short) -1, DataPath.batch(1_000))
                    .toBuilder().timeoutMs(25_000).build();
            assertEquals(0, cluster.node(1).call(Api.PRODUCE, DataPath.PRODUCE_VERSION, request, ProduceResponse::read)
                    .responses().get(0).partitionResponses().get(0).errorCode());
        }
        assertEquals(List.of(1, 2, 3), cluster.isrOf("orders", 0));
    }
}
