package dev.seedlog.specs.cluster.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.cluster.TopicRequests;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.MetadataResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The partitions and replicas of a topic that is created on first use. */
class TopicDefaultsTest {

    @Test
    void theControllerChoosesWhatTheBrokerDoesNotSet() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).roles("controller", "broker", "broker", "broker")
                .config("default.replication.factor", null).nodeConfig(1, "num.partitions", "5")
                .nodeConfig(1, "default.replication.factor", "3").nodeConfig(3, "num.partitions", "1")
                .nodeConfig(4, "default.replication.factor", "2").start()) {
            assertEquals(List.of(5, 3), partitionsAndReplicasThrough(cluster, 2));
            assertEquals(List.of(1, 3), partitionsAndReplicasThrough(cluster, 3));
            assertEquals(List.of(5, 2), partitionsAndReplicasThrough(cluster, 4));
        }
    }

    private static List<Integer> partitionsAndReplicasThrough(SimulatedCluster cluster, int brokerId) {
        String name = "through-" + brokerId;
        cluster.node(brokerId).call(Api.METADATA, 12,
                TopicRequests.metadataRequest(name).toBuilder().allowAutoTopicCreation(true).build(),
                MetadataResponse::read);
        TopicImage topic = cluster.metadata().topics().topic(name);
        return List.of(topic.partitionCount(), topic.partition(0).replicas().size());
    }
}
