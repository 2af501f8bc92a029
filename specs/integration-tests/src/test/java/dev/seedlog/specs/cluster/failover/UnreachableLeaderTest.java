package dev.seedlog.specs.cluster.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.specs.cluster.WritePauses;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 1 leads a partition and reaches the controller, but its followers cannot connect to it. */
class UnreachableLeaderTest {
    @AutoClose
    private SimulatedCluster cluster;
    private TopicClient topic;

    private void start(int lagMs, int minIsr, int... replicas) {
        cluster = ClusterDriver.simulated(1).roles("broker", "broker", "broker", "controller")
                .config("replica.lag.time.max.ms", String.valueOf(lagMs))
                .config("log.retention.ms", "-1").config("leader.imbalance.check.interval.seconds", "2").start();
        topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(replicas).minInsyncReplicas(minIsr));
        topic.produceAll(replicas[0], 2);
    }

    private void assertLeaderStays(int leader) {
        cluster.assertHolds(Duration.ofSeconds(20), "broker " + leader + " leads",
                () -> cluster.leaderOf("orders", 0).id() == leader, () -> "the leader has changed");
    }

    /** With the short lag time, the followers are in the ELR by the time they report the leader. */
    @ParameterizedTest
    @ValueSource(ints = {30_000, 2_000})
    void aFollowerTakesOver(int lagMs) {
        start(lagMs, 2, 1, 2, 3);
        cluster.node(1).isolateFromBrokers();
        WritePauses.assertBelow(cluster, List.of(topic), 14, 12);
        assertTrue(cluster.metadata().cluster().isActive(1));
    }

    @Test
    void thePreferredLeaderReturnsOnlyWhenItIsReachable() {
        start(30_000, 2, 1, 2, 3);
        cluster.world().network().changeAddress(cluster.node(1).machine(), Nanos.ofSeconds(40));
        WritePauses.assertBelow(cluster, List.of(topic), 14, 12);
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
        assertLeaderStays(2);
        cluster.awaitLeader("orders", 0, 1);
    }

    @Test
    void theLeaderStaysIfOnlyItHasAllRecords() {
        start(2_000, 1, 1, 2, 3);
        cluster.node(1).isolateFromBrokers();
        topic.produceAll(1, 1);
        assertLeaderStays(1);
    }

    @Test
    void theLeaderStaysIfOneFollowerReachesIt() {
        start(30_000, 2, 1, 2, 3);
        cluster.node(1).isolateFrom(cluster.node(2));
        assertLeaderStays(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 4, 6, 8})
    void twoBrokersThatCannotReachEachOtherDoNotAlternate(int extraSeconds) {
        start(30_000, 2, 1, 2);
        cluster.node(1).isolateFromBrokers();
        cluster.awaitLeader("orders", 0, 2);
        assertLeaderStays(2);

        assertEquals(ErrorCode.NONE, topic.produce(2, (short) 1));
        cluster.runFor(Duration.ofSeconds(extraSeconds));
        cluster.heal();
        cluster.awaitLeader("orders", 0, 1);
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        cluster.runFor(Duration.ofSeconds(1));
        assertEquals(3, topic.read(1).size(), "the repair must not discard the acks=1 record");
    }

    @Test
    void aLaterFailoverAvoidsTheUnreachableBroker() {
        start(30_000, 2, 1, 2, 3);
        cluster.world().network().changeAddress(cluster.node(1).machine(), Nanos.ofSeconds(40));
        cluster.awaitLeader("orders", 0, 2);
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));

        cluster.node(2).beginStop();
        cluster.awaitUntil(() -> !cluster.isrOf("orders", 0).contains(2));

        assertEquals(3, cluster.leaderOf("orders", 0).id());
    }

    /** To the followers, the connection limit looks like a proxy that cannot reach its backend. */
    @Test
    void aLeaderWhoseConnectionsCloseImmediatelyIsReplaced() {
        start(30_000, 2, 2, 3);
        cluster.node(1).config("max.connections.per.ip.overrides",
                cluster.node(2).host() + ":0," + cluster.node(3).host() + ":0").restart();

        topic = TopicClient.create(cluster, TopicSpec.named("payments").replicas(1, 2, 3).minInsyncReplicas(2));

        WritePauses.assertBelow(cluster, List.of(topic), 14, 12);
        cluster.node(1).config("max.connections.per.ip.overrides", null).restart();
    }
}
