package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.simworld.SimOptions;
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

    private static final long SECOND = SimCluster.SECOND;
    private static final byte BROKER = 4;

    private static SimCluster cluster(long seed, int controllers, int brokers) {
        String[] roles = new String[controllers + brokers];
        java.util.Arrays.fill(roles, 0, controllers, "controller");
        java.util.Arrays.fill(roles, controllers, roles.length, "broker");
        return new SimCluster(seed, SimOptions.calm(), roles);
    }

    @Test
    void theQuorumIsDescribedInEveryVersion() {
        SimCluster cluster = cluster(1, 3, 1).start().awaitReady();
        for (HostPort at : List.of(cluster.member(4).clients(), cluster.awaitLeader().controllers())) {
            for (int version = 0; version <= 2; version++) {
                long beganNanos = cluster.world.nowNanos();
                DescribeQuorumResponse response = cluster.describeQuorum(at, version);
                assertTrue(cluster.world.nowNanos() - beganNanos < SECOND, "version " + version + " at " + at);
                DescribeQuorumResponse.PartitionData quorum = response.topics().get(0).partitions().get(0);
                assertEquals(0, quorum.errorCode());
                assertEquals(List.of(1, 2, 3), quorum.currentVoters().stream()
                        .map(DescribeQuorumResponse.ReplicaState::replicaId).sorted().toList());
                assertEquals(version < 2, quorum.observers().stream()
                        .allMatch(observer -> observer.replicaDirectoryId().equals(Uuid.ZERO)));
                assertEquals(version < 2 ? List.of() : List.of("CONTROLLER://node1:9093", "CONTROLLER://node2:9093",
                        "CONTROLLER://node3:9093"),
                        response.nodes().stream().map(BrokersWithoutControllerTest::listener)
                                .sorted().toList());
            }
        }
    }

    private static String listener(DescribeQuorumResponse.Node node) {
        assertEquals(1, node.listeners().size());
        DescribeQuorumResponse.Listener listener = node.listeners().get(0);
        assertEquals("node" + node.nodeId(), listener.host());
        return listener.name() + "://" + listener.host() + ":" + listener.port();
    }

    @Test
    void topicsCreatedByUseHaveTheBrokersDefaults() {
        SimCluster cluster = cluster(2, 1, 3).withOfBrokers("num.partitions", "5")
                .withOfBrokers("default.replication.factor", "3").start().awaitReady();
        MetadataResponse.MetadataResponseTopic made = use(cluster, "made");
        assertEquals(0, made.errorCode(), "it is answered when it exists");
        assertEquals(5, made.partitions().size());
        assertEquals(3, made.partitions().get(0).replicaNodes().size());
    }

    private static MetadataResponse.MetadataResponseTopic use(SimCluster cluster, String topic) {
        return cluster.call(cluster.member(2).clients(), Api.METADATA, 12, MetadataRequest.builder()
                .topics(List.of(MetadataRequest.MetadataRequestTopic.builder().name(topic).build()))
                .allowAutoTopicCreation(true).build(), MetadataResponse::read).topics().get(0);
    }

    /** The client's other responses wait behind this one. */
    @Test
    void anUnknownTopicIsReportedSoonWithoutAController() {
        SimCluster cluster = cluster(4, 1, 1).start().awaitReady();
        cluster.member(1).machine().kill();
        long beganNanos = cluster.world.nowNanos();
        assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(), use(cluster, "unknown").errorCode());
        assertTrue(cluster.world.nowNanos() - beganNanos < 2 * SECOND);
    }

    @Test
    void controllersDescribeTheirOwnConfiguration() {
        SimCluster cluster = cluster(3, 2, 1).withOfBrokers("num.partitions", "5").start().awaitReady();
        assertEquals("1", partitions(cluster, cluster.member(1).controllers(), "1"));
        assertEquals("1", partitions(cluster, cluster.member(2).controllers(), "2"));
        assertEquals("5", partitions(cluster, cluster.member(3).clients(), "3"));
    }

    private static String partitions(SimCluster cluster, HostPort at, String node) {
        DescribeConfigsResponse response = cluster.call(at, Api.DESCRIBE_CONFIGS, 4, DescribeConfigsRequest.builder()
                .resources(List.of(DescribeConfigsRequest.DescribeConfigsResource.builder().resourceType(BROKER)
                        .resourceName(node).configurationKeys(List.of("num.partitions")).build()))
                .build(), DescribeConfigsResponse::read);
        assertEquals(0, response.results().get(0).errorCode());
        return response.results().get(0).configs().get(0).value();
    }
}
