package dev.seedlog.specs.cluster.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

/** Three nodes on sockets and files, administrated by Kafka's own client. */
class RealClusterTest {

    @Test
    void metadataChangesContinueAfterAControllerFailover() throws Exception {
        try (RealCluster cluster = ClusterDriver.real().brokers(3).start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            assertEquals(List.of(1, 2, 3), admin.describeCluster().nodes().get(30, TimeUnit.SECONDS).stream()
                    .map(Node::id).sorted().toList());
            assertEquals(cluster.clusterId(), admin.describeCluster().clusterId().get(30, TimeUnit.SECONDS));
            create(admin, "before");
            QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get(30, TimeUnit.SECONDS);
            assertEquals(3, quorum.voters().size());
            cluster.node(quorum.leaderId()).kill();
            create(admin, "after");
            assertNotEquals(quorum.leaderId(),
                    admin.describeMetadataQuorum().quorumInfo().get(30, TimeUnit.SECONDS).leaderId());
            cluster.node(quorum.leaderId()).restart();
            for (int id = 1; id <= 3; id++) {
                try (Admin one = Admin.create(Map.of("bootstrap.servers", cluster.node(id).address().toString()))) {
                    assertTrue(one.listTopics().names().get(30, TimeUnit.SECONDS)
                            .containsAll(List.of("before", "after")), "node " + id);
                }
            }
            cluster.node(1).stop();
        }
    }

    /**
     * Creates a topic and waits until a node returns it. This node may have older metadata than the one that responded.
     */
    private static void create(Admin admin, String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 3, (short) 1))).all().get(30, TimeUnit.SECONDS);
        while (true) {
            try {
                assertEquals(3, admin.describeTopics(List.of(topic)).allTopicNames().get(30, TimeUnit.SECONDS)
                        .get(topic).partitions().size());
                return;
            } catch (ExecutionException e) {
                assertInstanceOf(UnknownTopicOrPartitionException.class, e.getCause());
            }
        }
    }
}
