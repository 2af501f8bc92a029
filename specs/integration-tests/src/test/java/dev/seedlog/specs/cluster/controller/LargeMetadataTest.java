package dev.seedlog.specs.cluster.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.AlterClientQuotasRequest;
import dev.seedlog.wire.message.AlterClientQuotasResponse;
import dev.seedlog.wire.message.BrokerHeartbeatRequest;
import dev.seedlog.wire.message.BrokerHeartbeatResponse;
import dev.seedlog.wire.message.BrokerRegistrationRequest;
import dev.seedlog.wire.message.BrokerRegistrationResponse;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableReplicaAssignment;
import dev.seedlog.wire.message.CreateTopicsRequest.CreatableTopic;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.DeleteTopicsResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Large Metadata responses and snapshots take several event loop iterations. The partitions belong to a stand-in
 * broker, which only registers and sends one heartbeat.
 */
class LargeMetadataTest {

    private static final int STAND_IN = 100;
    private static final MetadataRequest ALL_TOPICS = MetadataRequest.builder().topics(null).build();

    private final SimulatedCluster cluster = ClusterDriver.simulated(1).brokers(1)
            .config("broker.session.timeout.ms", "600000").config("metadata.max.idle.interval.ms", "0")
            .config("metadata.log.max.snapshot.interval.ms", "5000").config("seedlog.metadata.max.bytes", "100000000")
            .config("seedlog.event.loop.max.work", "40000").config("allow.everyone.if.no.acl.found", "true")
            .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer").start();
    private final SimulatedNode node = cluster.node(1);
    private final List<String> topics = new ArrayList<>();

    @BeforeEach
    void registerStandIn() {
        List<BrokerRegistrationRequest.Feature> features = new ArrayList<>();
        SupportedFeatures.CURRENT.ranges().forEach((name, range) -> features.add(BrokerRegistrationRequest.Feature
                .builder().name(name).minSupportedVersion(range.min()).maxSupportedVersion(range.max()).build()));
        String clusterId = node.call(Api.METADATA, 12, ALL_TOPICS, MetadataResponse::read).clusterId();
        var registration = BrokerRegistrationRequest.builder().brokerId(STAND_IN).clusterId(clusterId)
                .incarnationId(new Uuid(1, 1)).logDirs(List.of(new Uuid(1, 2))).features(features).build();
        long epoch = cluster.call(node.controllerAddress(), Api.BROKER_REGISTRATION, 3, registration,
                BrokerRegistrationResponse::read).brokerEpoch();
        cluster.call(node.controllerAddress(), Api.BROKER_HEARTBEAT, 1, BrokerHeartbeatRequest.builder()
                .brokerId(STAND_IN).brokerEpoch(epoch).currentMetadataOffset(Integer.MAX_VALUE).build(),
                BrokerHeartbeatResponse::read);
    }

    @AfterEach
    void deleteTopicsAndClose() {
        node.call(Api.DELETE_TOPICS, 4, DeleteTopicsRequest.builder().topicNames(topics).timeoutMs(30_000).build(),
                DeleteTopicsResponse::read);
        cluster.close();
    }

    @Test
    void aLargeMetadataResponseDoesNotDelayASmallOne() {
        create(20, 100);
        cluster.world().faults().force("turn.slow", 1_000);
        WireClient client = node.connect();
        client.send(Api.METADATA, 12, ALL_TOPICS);
        cluster.stepUntil("the response is being built", () -> cluster.world().probes().count("turn.slice") > 0);

        node.call(Api.METADATA, 12, MetadataRequest.builder().topics(List.of()).build(), MetadataResponse::read);
        assertFalse(client.hasResponse());
        assertEquals(20, client.receive(Api.METADATA, 12, MetadataResponse::read).topics().size());
    }

    @Test
    void unbuiltResponsesCountTowardsAUsersResponseWindow() {
        create(20, 100);
        cluster.world().faults().force("turn.slow", 1_000);
        List<WireClient> clients = Stream.generate(node::connect).limit(200).toList();
        clients.forEach(client -> client.send(Api.METADATA, 12, ALL_TOPICS));
        cluster.runFor(Duration.ofMillis(30));
        double waiting = node.metric("kafka.server:type=Budget,name=Waiting,resource=event-loop-work");
        assertTrue(waiting > 0 && waiting < 100, "waiting responses: " + waiting);

        clients.forEach(WireClient::close);
        assertEquals(20, node.call(Api.METADATA, 12, ALL_TOPICS, MetadataResponse::read).topics().size());
    }

    @Test
    void responsesForClosedConnectionsAreDroppedTogether() {
        create(20, 100);
        cluster.world().faults().force("turn.slow", 1_000);
        String waiting = "kafka.server:type=Budget,name=Waiting,resource=event-loop-work";
        List<WireClient> clients = Stream.generate(node::connect).limit(200).toList();
        clients.forEach(client -> client.send(Api.METADATA, 12, ALL_TOPICS));
        cluster.runFor(Duration.ofMillis(30));
        double abandoned = node.metric(waiting);
        long slicesBefore = cluster.world().probes().count("turn.slice");

        cluster.resetClientsOf(node);
        cluster.awaitUntil(() -> node.metric(waiting) == 0);

        long slices = cluster.world().probes().count("turn.slice") - slicesBefore;
        assertTrue(slices < abandoned, slices + " slices for " + abandoned + " abandoned responses");
    }

    @Test
    void allSlicesCountTowardsTheRequestQuota() {
        create(20, 100);
        var entity = AlterClientQuotasRequest.EntityData.builder().entityType("client-id").entityName("greedy").build();
        var limit = AlterClientQuotasRequest.OpData.builder().key("request_percentage").value(0.01).build();
        var quota = AlterClientQuotasRequest.EntryData.builder().entity(List.of(entity)).ops(List.of(limit)).build();
        node.call(Api.ALTER_CLIENT_QUOTAS, 1, AlterClientQuotasRequest.builder().entries(List.of(quota)).build(),
                AlterClientQuotasResponse::read);

        WireClient client = node.connect().clientId("greedy");
        assertTrue(IntStream.range(0, 3).anyMatch(
                request -> client.call(Api.METADATA, 12, ALL_TOPICS, MetadataResponse::read).throttleTimeMs() > 0));
    }

    @Test
    void aRestartedControllerReplaysASnapshotOfSeveralSlices() {
        IntStream.range(0, 3).forEach(request -> create(6, 1_000));
        cluster.runFor(Duration.ofSeconds(6));
        node.restart();
        assertTrue(cluster.world().probes().count("quorum.snapshot.loaded") > 0);

        assertEquals(18_000, node.metric("kafka.server:type=Budget,name=Used,resource=broker-replicas"));
    }

    private void create(int topicCount, int partitions) {
        List<CreatableTopic> created = new ArrayList<>();
        while (created.size() < topicCount) {
            String name = "topic-" + topics.size();
            topics.add(name);
            created.add(CreatableTopic.builder().name(name).numPartitions(-1).replicationFactor((short) -1)
                    .assignments(IntStream.range(0, partitions).mapToObj(index -> CreatableReplicaAssignment.builder()
                            .partitionIndex(index).brokerIds(IntList.of(STAND_IN)).build()).toList())
                    .build());
        }
        node.call(Api.CREATE_TOPICS, 4, CreateTopicsRequest.builder().topics(created).timeoutMs(30_000).build(),
                CreateTopicsResponse::read).topics().forEach(topic -> assertEquals(0, topic.errorCode()));
    }
}
