package dev.seedlog.specs.cluster.failover;

import static dev.seedlog.specs.cluster.TopicRequests.knowsTopic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Killed replicas keep all of their records. Replicas that lost power may not. */
class KilledReplicasTest {

    private static final long SESSION_NANOS = Nanos.ofSeconds(9);

    private static SimulatedCluster cluster(long seed, int brokers, String... settings) {
        String[] roles = new String[brokers + 1];
        Arrays.fill(roles, "broker");
        roles[brokers] = "controller";
        SimulatedCluster.Builder builder = ClusterDriver.simulated(seed).roles(roles);
        for (int i = 0; i < settings.length; i += 2) {
            builder.config(settings[i], settings[i + 1]);
        }
        return builder.start();
    }

    private static void start(SimulatedCluster cluster, int... brokers) {
        for (int broker : brokers) {
            cluster.node(broker).start();
        }
    }

    @Test
    void threeKilledBrokersRestartInSyncAndLeadImmediately() {
        try (SimulatedCluster cluster = cluster(1, 3)) {
            TopicClient topic =
                    TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2, 3).minInsyncReplicas(2));
            topic.produceAll(1, 10);
            for (int broker = 1; broker <= 3; broker++) {
                cluster.node(broker).kill();
            }
            long killed = cluster.nowNanos();
            start(cluster, 1, 2, 3);
            cluster.awaitServing();
            cluster.awaitUntil("the partition has a leader", () -> topic.describe(1).leaderId() > 0);
            assertTrue(cluster.nowNanos() - killed < SESSION_NANOS, "the leader was elected after a session timeout");
            assertEquals(List.of(1, 2, 3), topic.describe(1).isrNodes().stream().sorted().toList());
            assertEquals(topic.acknowledged(), topic.awaitAllRead());
            topic.produceAll(topic.describe(1).leaderId(), 3);
        }
    }

    /** The cleaner checkpoint must not have the offset up to which the deleted topic was compacted. */
    @Test
    void aKilledReplicaOfARecreatedTopicOnlyTruncatesUncommittedRecords() {
        try (SimulatedCluster cluster = cluster(5, 3, "log.cleaner.backoff.ms", "200")) {
            TopicClient deleted = TopicClient.create(cluster,
                    TopicSpec.named("orders").replicas(1).configs(Map.of("cleanup.policy", "compact",
                            "min.cleanable.dirty.ratio", "0.01", "internal.segment.bytes", "700", "flush.messages",
                            "1")));
            deleted.produceAll(1, 40);
            cluster.awaitUntil("the topic is compacted", () -> new String(cluster.node(1).disk()
                    .content("/data/cleaner-offset-checkpoint"), StandardCharsets.UTF_8).contains("orders 0 3"));
            assertTrue(cluster.call(TopicCalls.delete("orders")).isOk());
            cluster.awaitUntil("the topic is deleted", () -> !knowsTopic(cluster.node(1), "orders"));
            TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2, 3));
            topic.produceAll(1, 10);
            cluster.partition(List.of(cluster.node(1)),
                    List.of(cluster.node(2), cluster.node(3)));
            assertEquals(ErrorCode.NONE, topic.produce(1, (short) 1));
            for (int broker = 1; broker <= 3; broker++) {
                cluster.node(broker).kill();
            }
            cluster.heal();
            start(cluster, 2);
            cluster.awaitServing();
            start(cluster, 1, 3);
            cluster.awaitServing();
            cluster.awaitLeader("orders", 0, 2);
            cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
            topic.produceAll(2, 3);
            assertEquals(topic.acknowledged(), topic.awaitAllRead());
            assertEquals(0, cluster.world().probes().count("log.cut.compacted"), "broker 1 dropped its whole log");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11})
    void aKilledReplicaLeadsOneThatLostPower(int seed) {
        try (SimulatedCluster cluster = cluster(seed, 2)) {
            TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
            topic.produceAll(1, 10);
            cluster.node(2).kill();
            cluster.node(1).powerCut();
            // Either broker may be the first to return.
            start(cluster, seed % 2 == 0 ? new int[] {2, 1} : new int[] {1, 2});
            cluster.awaitServing();
            cluster.awaitUntil("the other one leads", () -> topic.describe(2).leaderId() == 2);
            assertEquals(topic.acknowledged(), topic.awaitAllRead());
            topic.produceAll(2, 3);
            cluster.awaitIsr("orders", 0, List.of(1, 2));
        }
    }

    @Test
    void repeatedKillsDuringRegistrationLoseNoData() {
        try (SimulatedCluster cluster = cluster(3, 2)) {
            TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
            topic.produceAll(1, 10);
            cluster.node(2).kill();
            cluster.node(1).powerCut();
            for (int i = 0; i < 20; i++) {
                start(cluster, 2);
                cluster.runFor(Duration.ofMillis(1 + 3 * i));
                cluster.node(2).kill();
            }
            start(cluster, 2, 1);
            cluster.awaitServing();
            cluster.awaitUntil("it leads", () -> topic.describe(2).leaderId() == 2);
            assertEquals(topic.acknowledged(), topic.awaitAllRead());
        }
    }

    @Test
    void withFlushedAcknowledgementsAPowerCutKeepsTheIsr() {
        try (SimulatedCluster cluster = cluster(4, 3, "seedlog.fsync.acks", "true")) {
            TopicClient topic =
                    TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2, 3).minInsyncReplicas(2));
            topic.produceAll(1, 10);
            for (int broker = 1; broker <= 3; broker++) {
                cluster.node(broker).powerCut();
            }
            start(cluster, 1, 2, 3);
            cluster.awaitServing();
            cluster.awaitUntil("the partition has a leader", () -> topic.describe(1).leaderId() > 0);
            assertEquals(List.of(1, 2, 3), topic.describe(1).isrNodes().stream().sorted().toList());
            assertEquals(topic.acknowledged(), topic.awaitAllRead());
        }
    }
}
