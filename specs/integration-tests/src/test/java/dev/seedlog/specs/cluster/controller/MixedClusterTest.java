package dev.seedlog.specs.cluster.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.cluster.ReplicaFiles;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.UpdateFeaturesRequest;
import dev.seedlog.wire.message.UpdateFeaturesResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Seedlog beside nodes that imitate Kafka 3.9. Brokers 1 and 2 have the replicas, and segments have two records. */
class MixedClusterTest {
    private static final String LOG = "/data/orders-0";
    private static final int CONTROLLER = 4;
    private static final int IN_RECORD = 70;

    @AutoClose
    private SimulatedCluster cluster;
    private TopicClient topic;

    private void startWithKafkaOn(int node, int minIsr) {
        cluster = ClusterDriver.simulated(1).roles("broker", "broker", "broker", "controller").shards(2)
                .config("log.roll.ms", "1").config("log.retention.ms", "-1").config("seedlog.scrub.pause.ms", "1000")
                .config("log.flush.interval.messages", "1").config("log.flush.offset.checkpoint.interval.ms", "1000")
                .config("log.initial.task.delay.ms", "100").config("replica.lag.time.max.ms", "5000").build();
        cluster.node(node).speak(Dialect.KAFKA_3_9);
        cluster.start();
        topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2)
                .configs(Map.of("min.insync.replicas", "" + minIsr, "internal.segment.bytes", "200")));
        topic.produceAll(1, 10);
        cluster.runFor(Duration.ofSeconds(2));
    }

    private PartitionImage partition() {
        return cluster.metadata().topics().partition(topic.id(), 0);
    }

    private ReplicaFiles replica(int broker) {
        return new ReplicaFiles(cluster.node(broker).disk(), LOG);
    }

    private void assertBothHaveAllRecords() {
        cluster.awaitUntil("both logs are whole", () -> Stream.of(replica(1), replica(2))
                .allMatch(log -> log.isWhole() && log.offsets().size() == topic.acknowledged().size()));
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    /** A majority needs both voters, and only voter 1 times out. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void eachKindOfVoterElectsTheOther(Dialect ofWinner) {
        cluster = ClusterDriver.simulated(1).roles("broker,controller", "controller")
                .nodeConfig(2, "controller.quorum.election.timeout.ms", "600000").build();
        cluster.node(ofWinner == Dialect.SEEDLOG ? 2 : 1).speak(Dialect.KAFKA_3_9);
        cluster.start();

        assertEquals(1, cluster.activeController().id());
    }

    @Test
    void clientsAreOfferedForwardedApisInTheVersionsOfTheController() {
        startWithKafkaOn(CONTROLLER, 1);
        assertOffered(Api.UPDATE_FEATURES, 1);
        assertOffered(Api.DESCRIBE_CLUSTER, Api.DESCRIBE_CLUSTER.highestVersion());
        try (WireClient outdated = cluster.node(1).connect()) {
            assertNull(outdated.tryCall(Api.UPDATE_FEATURES, 2, UpdateFeaturesRequest.builder().build(),
                    UpdateFeaturesResponse::read), "the broker closes the connection");
        }

        cluster.node(CONTROLLER).speak(Dialect.SEEDLOG).restart();
        cluster.runFor(Duration.ofSeconds(5));
        assertOffered(Api.UPDATE_FEATURES, Api.UPDATE_FEATURES.highestVersion());
    }

    /** Several connections reach both shards. */
    private void assertOffered(Api api, int maxVersion) {
        for (int connection = 0; connection < 8; connection++) {
            assertEquals(maxVersion, cluster.node(1)
                    .call(Api.API_VERSIONS, 0, ApiVersionsRequest.builder().build(), ApiVersionsResponse::read)
                    .apiKeys().stream().filter(each -> each.apiKey() == api.id()).findAny().orElseThrow().maxVersion());
        }
    }

    @Test
    void kafkasControllerDoesNotElectTheBackupOfARunningBroker() {
        startWithKafkaOn(CONTROLLER, 2);
        Runnable restore = cluster.node(1).disk().backUp("/data");
        topic.produceAll(1, 10);
        cluster.node(2).stop();
        cluster.node(1).stop();
        restore.run();

        cluster.node(1).start().awaitServing();
        assertFalse(partition().hasLeader());
        cluster.node(2).start();
        assertBothHaveAllRecords();
    }

    @Test
    void aFollowerRefetchesALostSegmentUnderKafkasController() {
        startWithKafkaOn(CONTROLLER, 1);
        String middle = replica(2).names().stream().filter(name -> name.endsWith(".log")).toList().get(2);
        cluster.node(2).stop().disk().lose(LOG + "/" + middle);
        cluster.node(2).start();

        assertBothHaveAllRecords();
    }

    @Test
    void aCorruptReplicaLeadsIfKafkasControllerElectsIt() {
        startWithKafkaOn(CONTROLLER, 1);
        topic = TopicClient.create(cluster, TopicSpec.named("wide").replicas(1, 2, 3));
        topic.produceAll(1, 10);
        cluster.runFor(Duration.ofSeconds(2));
        cluster.node(2).isolateFrom(cluster.node(1));
        new ReplicaFiles(cluster.node(2).disk(), "/data/wide-0").flip(3, IN_RECORD);
        cluster.awaitUntil("it finds the damage",
                () -> cluster.node(2).metric("kafka.server:type=ReplicaManager,name=CorruptReplicaCount") == 1);
        cluster.node(1).stop();
        cluster.awaitLeader("wide", 0, 2);
        cluster.runFor(Duration.ofSeconds(1));
        topic.produceAll(2, 1);

        cluster.node(CONTROLLER).speak(Dialect.SEEDLOG).restart();
        cluster.awaitLeader("wide", 0, 3);
    }

    @Test
    void anIncompleteReplicaLeadsUnderKafkasControllerIfNoOtherHasMore() {
        startWithKafkaOn(CONTROLLER, 1);
        cluster.allowDataLoss().node(2).stop();
        topic.produceAll(1, 10);
        cluster.node(1).stop();
        loseLastSegments(1);
        cluster.node(1).start();
        cluster.runFor(Duration.ofSeconds(20));
        assertTrue(partition().needsUncleanRecovery(), "broker 2 may have more");

        cluster.node(2).start();
        cluster.awaitLeader("orders", 0, 1);
        cluster.awaitIsr("orders", 0, List.of(1, 2));
    }

    @Test
    void anIncompleteReplicaTruncatesNoBetterLogUnderKafkasController() {
        startWithKafkaOn(CONTROLLER, 1);
        cluster.node(2).stop();
        cluster.node(1).stop();
        loseLastSegments(1);
        cluster.node(1).start();
        cluster.node(2).start();
        cluster.runFor(Duration.ofSeconds(20));
        assertFalse(partition().hasLeader());

        cluster.node(CONTROLLER).speak(Dialect.SEEDLOG).restart();
        assertBothHaveAllRecords();
    }

    @Test
    void logEndReportsDoNotRevertTheDirectoryOfANewReplica() {
        startWithKafkaOn(CONTROLLER, 1);
        cluster.node(2).stop();
        cluster.node(1).stop();
        loseLastSegments(1);
        cluster.node(1).start();
        cluster.awaitUntil("the logs must be compared", () -> partition().needsUncleanRecovery());
        int epochBefore = partition().partitionEpoch();

        cluster.call(PlacementCalls.reassign(new TopicPartition("orders", 0), List.of(1, 2, 3)));
        cluster.runFor(Duration.ofSeconds(3));
        assertEquals(epochBefore + 2, partition().partitionEpoch(), "one reassignment and one directory assignment");

        cluster.node(CONTROLLER).speak(Dialect.SEEDLOG).restart();
    }

    /** The record with the highest timestamp is of the first leader epoch, and both logs end in a later one. */
    @Test
    void theLongerLogOfAKafkaBrokerWinsAlthoughItsTimestampsAreOutOfOrder() {
        startWithKafkaOn(2, 1);
        var late = Batches.at(1_000_000).keyed().records(1, 20);
        assertEquals(ErrorCode.NONE, topic.produce(1, new BufferSlice(late, 0, late.capacity())));
        cluster.node(1).restart();
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        topic.produceAll(partition().leader(), 10);
        cluster.node(2).stop();
        cluster.node(1).stop();
        loseLastSegments(1);
        cluster.node(1).start();
        cluster.awaitUntil("the logs must be compared", () -> partition().needsUncleanRecovery());

        cluster.node(2).start();
        cluster.awaitLeader("orders", 0, 2);
    }

    private void loseLastSegments(int broker) {
        List<String> segments = replica(broker).names().stream().filter(name -> name.endsWith(".log")).toList();
        segments.subList(segments.size() - 2, segments.size())
                .forEach(name -> cluster.node(broker).disk().lose(LOG + "/" + name));
    }

    @Test
    void theCompleteLogOfAKafkaBrokerWinsAComparison() {
        startWithKafkaOn(2, 1);
        assertFalse(cluster.metadata().cluster().broker(2).isSeedlog());
        cluster.node(2).stop();
        cluster.node(1).stop().disk().loseDirectory(LOG);
        cluster.node(1).start();
        cluster.awaitUntil("the logs must be compared", () -> partition().needsUncleanRecovery());

        cluster.node(2).start();
        cluster.awaitLeader("orders", 0, 2);
        assertBothHaveAllRecords();
    }
}
