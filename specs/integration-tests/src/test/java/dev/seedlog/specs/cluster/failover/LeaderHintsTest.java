package dev.seedlog.specs.cluster.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.HostPort;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker that is not the leader returns the current leader and its address (KIP-951). */
class LeaderHintsTest {

    @AutoClose
    private SimulatedCluster cluster;

    private TopicClient topic;

    private void begin(int shards) {
        cluster = ClusterDriver.simulated(1).roles("broker", "broker", "broker", "controller").shards(shards)
                .start();
        topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
    }

    @AfterEach
    void nothingWasWritten() {
        assertEquals(List.of(), topic.read(1));
    }

    private static ProduceResponse.PartitionProduceResponse only(ProduceResponse response) {
        ProduceResponse.PartitionProduceResponse part = response.responses().get(0).partitionResponses().get(0);
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER.code(), part.errorCode());
        return part;
    }

    private void assertNamesTheLeader(FetchResponse response, ErrorCode error) {
        FetchResponse.PartitionData part = response.responses().get(0).partitions().get(0);
        assertEquals(error.code(), part.errorCode());
        assertEquals(1, part.currentLeader().leaderId());
        assertEquals(topic.describe(1).leaderEpoch(), part.currentLeader().leaderEpoch());
        assertEquals(1, response.nodeEndpoints().size());
        FetchResponse.NodeEndpoint endpoint = response.nodeEndpoints().get(0);
        assertEquals(1, endpoint.nodeId());
        assertEquals(cluster.node(1).address(), new HostPort(endpoint.host(), endpoint.port()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aProducerGetsTheCurrentLeader(int shards) {
        begin(shards);
        for (int broker = 2; broker <= 3; broker++) {
            for (int version = 10; version <= 13; version++) {
                ProduceResponse response = topic.produceInVersion(broker, version);
                assertEquals(1, only(response).currentLeader().leaderId());
                assertEquals(topic.describe(1).leaderEpoch(), only(response).currentLeader().leaderEpoch());
                assertEquals(1, response.nodeEndpoints().size());
                ProduceResponse.NodeEndpoint endpoint = response.nodeEndpoints().get(0);
                assertEquals(1, endpoint.nodeId());
                assertEquals(cluster.node(1).address(), new HostPort(endpoint.host(), endpoint.port()));
            }
        }
        ProduceResponse before = topic.produceInVersion(2, 9);
        assertEquals(-1, only(before).currentLeader().leaderId());
        assertEquals(List.of(), before.nodeEndpoints());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aConsumerGetsTheCurrentLeader(int shards) {
        begin(shards);
        for (int version = 16; version <= 18; version++) {
            assertNamesTheLeader(topic.fetch(3, version, 0, -1), ErrorCode.NOT_LEADER_OR_FOLLOWER);
            assertEquals(ErrorCode.NONE.code(), topic.fetch(2, version, 0, -1).responses().get(0).partitions().get(0)
                    .errorCode(), "a follower serves consumers (KIP-392)");
        }
        FetchResponse before = topic.fetch(3, 15, 0, -1);
        assertEquals(-1, before.responses().get(0).partitions().get(0).currentLeader().leaderId());
        assertEquals(List.of(), before.nodeEndpoints());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aFencedEpochErrorReturnsTheCurrentLeader(int shards) {
        begin(shards);
        cluster.node(1).stop();
        cluster.node(1).start();
        cluster.awaitServing();
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        cluster.node(2).beginStop();
        cluster.awaitLeader("orders", 0, 1);
        assertNamesTheLeader(topic.fetch(1, 16, 0, topic.describe(1).leaderEpoch() - 1), ErrorCode.FENCED_LEADER_EPOCH);
    }
}
