package dev.seedlog.specs.cluster.controller;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.specs.cluster.TopicRequests;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopic;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.MetadataResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replicas of a new topic if {@code default.replication.factor} is unset. */
class DefaultReplicationFactorTest {

    private static final int TIMEOUT_MS = 30_000;

    @ParameterizedTest
    @CsvSource({"1, 1, 0", "2, 2, 10", "3, 3, 0", "4, 3, 0"})
    void aTopicGetsThreeReplicasOrOnePerBroker(int brokers, int replicas, int maxWaitSeconds) {
        try (SimulatedCluster cluster = unset().brokers(brokers).start()) {
            long startNanos = cluster.nowNanos();
            assertEquals(replicas, create(cluster.node(1), TIMEOUT_MS));
            assertTrue(Duration.ofNanos(cluster.nowNanos() - startNanos).toSeconds() <= maxWaitSeconds);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 2"})
    void internalTopicsCanFollowTheDefault(int brokers, int minIsr) {
        try (SimulatedCluster cluster = unset().brokers(brokers).config("offsets.topic.replication.factor", "-1")
                .start()) {
            cluster.runFor(Duration.ofSeconds(10));
            List<String> topics = List.of(InternalTopics.CONSUMER_OFFSETS, InternalTopics.SHARE_GROUP_STATE);
            for (String topic : topics) {
                autoCreate(cluster.node(1), topic);
                assertEquals(brokers, cluster.metadata().topics().topic(topic).replicationFactor());
                assertEquals(Map.of(topic, minIsr),
                        cluster.call(ConfigCalls.minInSyncReplicas(List.of(topic))).value());
            }
        }
    }

    @Test
    void brokersThatAreDownCount() {
        try (SimulatedCluster cluster = withOneController().start()) {
            cluster.node(2).stop();
            cluster.node(3).stop();
            assertEquals(3, create(cluster.node(1), TIMEOUT_MS));
        }
    }

    @Test
    void aBrokerThatIsShuttingDownCounts() {
        try (SimulatedCluster cluster = withOneController().topic("led-by-all", 3, 3).start()) {
            cluster.node(3).beginStop();
            cluster.stepUntil(() -> cluster.metadata().cluster().broker(3).inControlledShutdown());
            cluster.node(3).pause();
            assertEquals(3, create(cluster.node(1), TIMEOUT_MS));
            assertTrue(!cluster.metadata().cluster().broker(3).fenced(), "the shutdown ended too early for this test");
        }
    }

    @Test
    void aNewClusterWaitsForItsBrokers() {
        try (SimulatedCluster cluster = withOnlyTheFirstBroker()) {
            autoCreate(cluster.node(1), "orders");
            cluster.runFor(Duration.ofSeconds(5));
            cluster.node(2).start().awaitServing();
            cluster.runFor(Duration.ofSeconds(5));
            assertNull(cluster.metadata().topics().topic("orders"));

            cluster.node(3).start();
            assertEquals(3, create(cluster.node(1), TIMEOUT_MS));
        }
    }

    @Test
    void theWaitEndsBeforeTheRequestTimesOut() {
        try (SimulatedCluster cluster = withOnlyTheFirstBroker()) {
            long startNanos = cluster.nowNanos();
            assertEquals(1, create(cluster.node(1), 2_000));
            assertEquals(1, Duration.ofNanos(cluster.nowNanos() - startNanos).toSeconds());
        }
    }

    private static SimulatedCluster.Builder unset() {
        return simulated(1).config("default.replication.factor", null);
    }

    private static SimulatedCluster.Builder withOneController() {
        return unset().roles("broker", "broker", "broker", "controller");
    }

    private static SimulatedCluster withOnlyTheFirstBroker() {
        SimulatedCluster cluster = withOneController().build();
        cluster.nodes().forEach(SimulatedNode::format);
        cluster.node(4).start();
        cluster.node(1).start().awaitServing();
        return cluster;
    }

    private static void autoCreate(SimulatedNode broker, String topic) {
        broker.call(Api.METADATA, 12,
                TopicRequests.metadataRequest(topic).toBuilder().allowAutoTopicCreation(true).build(),
                MetadataResponse::read);
    }

    /** Creates a topic, and returns its replication factor. */
    private static int create(SimulatedNode broker, int timeoutMs) {
        CreatableTopic topic =
                CreatableTopic.builder().name("orders").numPartitions(3).replicationFactor((short) -1).build();
        var result = broker.call(Api.CREATE_TOPICS, 7,
                CreateTopicsRequest.builder().topics(List.of(topic)).timeoutMs(timeoutMs).build(),
                CreateTopicsResponse::read).topics().getFirst();
        assertEquals(0, result.errorCode(), result.errorMessage());
        return result.replicationFactor();
    }
}
