package dev.seedlog.specs.cluster.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.cluster.VoterAdmin;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import dev.seedlog.wire.message.DescribeQuorumResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clusters whose brokers are no controllers. */
class BrokersWithoutControllerTest {

    private static final long SECOND = Nanos.ofSeconds(1);
    private static final byte BROKER = 4;

    @Test
    void theQuorumIsDescribedInEveryVersion() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).controllers(3).brokers(1).start()) {
            for (HostPort at : List.of(cluster.node(4).address(), cluster.activeController().controllerAddress())) {
                for (int version = 0; version <= 2; version++) {
                    long beganNanos = cluster.nowNanos();
                    DescribeQuorumResponse response = VoterAdmin.describe(cluster, at, version);
                    assertTrue(cluster.nowNanos() - beganNanos < SECOND, "version " + version + " at " + at);
                    DescribeQuorumResponse.PartitionData quorum = response.topics().get(0).partitions().get(0);
                    assertEquals(0, quorum.errorCode());
                    assertEquals(List.of(1, 2, 3), quorum.currentVoters().stream()
                            .map(DescribeQuorumResponse.ReplicaState::replicaId).sorted().toList());
                    assertEquals(version < 2, quorum.observers().stream()
                            .allMatch(observer -> observer.replicaDirectoryId().equals(Uuid.ZERO)));
                    assertEquals(
                            version < 2 ? List.of() : List.of("CONTROLLER://node-1:9093", "CONTROLLER://node-2:9093",
                                    "CONTROLLER://node-3:9093"),
                            response.nodes().stream().map(BrokersWithoutControllerTest::listener)
                                    .sorted().toList());
                }
            }
        }
    }

    private static String listener(DescribeQuorumResponse.Node node) {
        assertEquals(1, node.listeners().size());
        DescribeQuorumResponse.Listener listener = node.listeners().get(0);
        assertEquals("node-" + node.nodeId(), listener.host());
        return listener.name() + "://" + listener.host() + ":" + listener.port();
    }

    @Test
    void topicsCreatedByUseHaveTheBrokersDefaults() {
        try (SimulatedCluster cluster =
                ClusterDriver.simulated(2).controllers(1).brokers(3).brokerConfig("num.partitions", "5")
                        .brokerConfig("default.replication.factor", "3").start()) {
            MetadataResponse.MetadataResponseTopic made = use(cluster, "made");
            assertEquals(0, made.errorCode(), "it responds when the topic exists");
            assertEquals(5, made.partitions().size());
            assertEquals(3, made.partitions().get(0).replicaNodes().size());
        }
    }

    private static MetadataResponse.MetadataResponseTopic use(SimulatedCluster cluster, String topic) {
        return cluster.node(2).call(Api.METADATA, 12, MetadataRequest.builder()
                .topics(List.of(MetadataRequest.MetadataRequestTopic.builder().name(topic).build()))
                .allowAutoTopicCreation(true).build(), MetadataResponse::read).topics().get(0);
    }

    /** The client's other responses wait behind this one. */
    @Test
    void anUnknownTopicIsReportedSoonWithoutAController() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(4).controllers(1).brokers(1).start()) {
            cluster.node(1).kill();
            long beganNanos = cluster.nowNanos();
            assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(), use(cluster, "unknown").errorCode());
            assertTrue(cluster.nowNanos() - beganNanos < 2 * SECOND);
        }
    }

    @Test
    void controllersDescribeTheirOwnConfiguration() {
        try (SimulatedCluster cluster =
                ClusterDriver.simulated(3).controllers(2).brokers(1).brokerConfig("num.partitions", "5").start()) {
            assertEquals("1", partitions(cluster, cluster.node(1).controllerAddress(), "1"));
            assertEquals("1", partitions(cluster, cluster.node(2).controllerAddress(), "2"));
            assertEquals("5", partitions(cluster, cluster.node(3).address(), "3"));
        }
    }

    private static String partitions(SimulatedCluster cluster, HostPort at, String node) {
        DescribeConfigsResponse response = cluster.call(at, Api.DESCRIBE_CONFIGS, 4, DescribeConfigsRequest.builder()
                .resources(List.of(DescribeConfigsRequest.DescribeConfigsResource.builder().resourceType(BROKER)
                        .resourceName(node).configurationKeys(List.of("num.partitions")).build()))
                .build(), DescribeConfigsResponse::read);
        assertEquals(0, response.results().get(0).errorCode());
        return response.results().get(0).configs().get(0).value();
    }
}
