package dev.seedlog.specs.cluster.controller;

import static dev.seedlog.specs.cluster.TopicRequests.awaitKnownToAllBrokers;
import static dev.seedlog.specs.cluster.TopicRequests.createTopicThrough;
import static dev.seedlog.specs.cluster.TopicRequests.createTopicUnlessBusy;
import static dev.seedlog.specs.cluster.TopicRequests.metadataOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.node.tool.FormatOptions;
import dev.seedlog.node.tool.InitialVoters;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.ClusterFailure;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.specs.cluster.VoterAdmin;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.DescribeClusterRequest;
import dev.seedlog.wire.message.DescribeClusterResponse;
import dev.seedlog.wire.message.DescribeQuorumResponse;
import dev.seedlog.wire.message.MetadataResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several nodes with one metadata quorum. */
class SeveralNodesTest {

    private static SimulatedCluster.Builder threeControllersTwoBrokers(long seed) {
        return ClusterDriver.simulated(seed).controllers(3).brokers(2);
    }

    @Test
    void threeNodesOfBothRolesElectAControllerAndServe() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).brokers(3).start()) {
            for (SimulatedNode broker : cluster.nodes()) {
                createTopicThrough(broker, "through-" + broker.id());
            }
            for (SimulatedNode broker : cluster.nodes()) {
                awaitKnownToAllBrokers(cluster, "through-" + broker.id());
            }
            MetadataResponse metadata = metadataOf(cluster.node(1));
            assertEquals(List.of(1, 2, 3),
                    metadata.brokers().stream().map(MetadataResponse.MetadataResponseBroker::nodeId)
                            .toList());
            assertEquals(cluster.clusterId(), metadata.clusterId());
        }
    }

    @Test
    void brokersJoinTheClusterOfTheirControllers() {
        // The topology sets process.roles: only nodes 4 and 5 are brokers.
        try (SimulatedCluster cluster = threeControllersTwoBrokers(2).start()) {
            createTopicThrough(cluster.node(4), "orders");
            awaitKnownToAllBrokers(cluster, "orders");
            MetadataResponse metadata = metadataOf(cluster.node(5));
            assertEquals(List.of(4, 5), metadata.brokers().stream().map(MetadataResponse.MetadataResponseBroker::nodeId)
                    .toList());
            assertEquals(cluster.clusterId(), metadata.clusterId());
        }
    }

    @Test
    void metadataChangesContinueAfterAKillOfTheController() {
        try (SimulatedCluster cluster = threeControllersTwoBrokers(3).start()) {
            createTopicThrough(cluster.node(4), "before");
            SimulatedNode old = cluster.activeController();
            old.kill();
            createTopicThrough(cluster.node(5), "after");
            awaitKnownToAllBrokers(cluster, "after");
            awaitKnownToAllBrokers(cluster, "before");
            assertNotEquals(old.id(), cluster.activeController().id());
            old.start();
            cluster.awaitServing();
        }
    }

    @Test
    void aBrokerForwardsDescribeQuorum() {
        try (SimulatedCluster cluster = threeControllersTwoBrokers(4).start()) {
            DescribeQuorumResponse.PartitionData quorum = VoterAdmin.describe(cluster, cluster.node(4).address());
            assertEquals(0, quorum.errorCode());
            assertEquals(cluster.activeController().id(), quorum.leaderId());
            assertEquals(3, quorum.currentVoters().size());
            assertEquals(List.of(4, 5), quorum.observers().stream()
                    .map(DescribeQuorumResponse.ReplicaState::replicaId).sorted().toList());
        }
    }

    @Test
    void aControllerDescribesRegisteredControllers() {
        try (SimulatedCluster cluster = threeControllersTwoBrokers(5).start()) {
            cluster.runFor(Duration.ofSeconds(2));
            for (int id = 1; id <= 3; id++) {
                DescribeClusterResponse response = cluster.call(cluster.node(id).controllerAddress(),
                        Api.DESCRIBE_CLUSTER, 1,
                        DescribeClusterRequest.builder().endpointType((byte) 2).build(), DescribeClusterResponse::read);
                assertEquals(cluster.clusterId(), response.clusterId());
                assertEquals(cluster.activeController().id(), response.controllerId());
                assertEquals(List.of(1, 2, 3), response.brokers().stream()
                        .map(DescribeClusterResponse.DescribeClusterBroker::brokerId).toList());
            }
        }
    }

    @Test
    void aMemberOfAFixedQuorumThatIsNotFormattedDoesNotStart() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(6).brokers(3).build()) {
            cluster.node(1).start().awaitExit().retire();
            assertEquals(2, cluster.node(1).exitStatus());
            assertNotNull(cluster.node(1).exitReason());
        }
    }

    @Test
    void aNodeOfAnotherClusterStopsWithAnError() {
        try (SimulatedCluster cluster = threeControllersTwoBrokers(8).build()) {
            SimulatedNode stranger = cluster.node(5);
            stranger.format(new FormatOptions("another-cluster", InitialVoters.NONE));
            cluster.controllers().forEach(SimulatedNode::format);
            cluster.nodes().forEach(SimulatedNode::start);
            stranger.awaitExit().retire();
            assertEquals("this node belongs to cluster another-cluster, but the controller at ",
                    stranger.exitReason().replaceFirst("node-[1-3]:9093 belongs to a different cluster$", ""));
            cluster.node(4).awaitServing();
            createTopicThrough(cluster.node(4), "orders");
            assertEquals(1, metadataOf(cluster.node(4)).brokers().size());
        }
    }

    @Test
    void aSecondNodeWithTheSameIdCannotRegister() {
        try (SimulatedCluster cluster = threeControllersTwoBrokers(9).config(
                "initial.broker.registration.timeout.ms", "5000").start()) {
            SimulatedNode twin = cluster.addTwinOf(cluster.node(4));
            twin.start().awaitExit();
            assertEquals("broker 4 could not register with the controller within 5000 ms"
                    + " (initial.broker.registration.timeout.ms); the last response was DUPLICATE_BROKER_REGISTRATION",
                    twin.exitReason());
            createTopicThrough(cluster.node(4), "orders");
            assertEquals(2, metadataOf(cluster.node(4)).brokers().size());
        }
    }

    @Test
    void aControllerThatIsNoVoterObservesAndJoinsByItself() {
        try (SimulatedCluster cluster = ClusterDriver.simulated(10).controllers(2).brokers(1)
                .dynamicVoters().start()) {
            createTopicThrough(cluster.node(3), "orders");
            DescribeQuorumResponse.PartitionData quorum = VoterAdmin.describe(cluster, cluster.node(3).address());
            assertEquals(List.of(1), quorum.currentVoters().stream().map(DescribeQuorumResponse.ReplicaState::replicaId)
                    .toList());
            assertEquals(List.of(2, 3), quorum.observers().stream().map(DescribeQuorumResponse.ReplicaState::replicaId)
                    .sorted().toList());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9})
    void acknowledgedChangesSurviveConsecutivePowerCuts(int seed) {
        try (SimulatedCluster cluster = threeControllersTwoBrokers(seed).randomConditions().start()) {
            for (int round = 0; round < 5; round++) {
                SimulatedNode victim = cluster.nodes().get(cluster.world().random("victims").nextInt(5));
                victim.powerCutInWritingTurn();
                SimulatedNode asked = cluster.node(victim.id() == 4 ? 5 : 4);
                String topic = "topic-" + round;
                cluster.awaitUntil("the controller accepts " + topic, () -> createTopicUnlessBusy(asked, topic));
                cluster.runFor(Duration.ofSeconds(1));
                if (!victim.isRunning()) {
                    victim.start();
                }
                cluster.runFor(Duration.ofSeconds(2));
            }
            cluster.awaitServing();
            for (int round = 0; round < 5; round++) {
                awaitKnownToAllBrokers(cluster, "topic-" + round);
            }
        }
    }

    @Test
    void nodesWithSeveralShardsServeAndStop() {
        try (SimulatedCluster cluster = threeControllersTwoBrokers(7).shards(2).start()) {
            createTopicThrough(cluster.node(4), "orders");
            awaitKnownToAllBrokers(cluster, "orders");
            for (SimulatedNode node : cluster.nodes()) {
                node.stop();

            }
        }
    }

    @Test
    void aSingleDynamicVoterIsOnlyFormattedWithStandalone() {
        try (SimulatedCluster cluster =
                ClusterDriver.simulated(1).config("controller.quorum.bootstrap.servers", "broker:9093").build()) {
            ClusterFailure rejected = assertThrows(ClusterFailure.class,
                    () -> cluster.node(1).format(new FormatOptions(cluster.clusterId(), InitialVoters.NONE)));
            assertTrue(rejected.getMessage().contains("use --standalone"), rejected.getMessage());

            cluster.node(1).format(new FormatOptions(cluster.clusterId(), InitialVoters.STANDALONE)).start()
                    .awaitServing();
        }
    }
}
