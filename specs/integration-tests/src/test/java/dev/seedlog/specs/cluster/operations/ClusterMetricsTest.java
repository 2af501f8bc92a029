package dev.seedlog.specs.cluster.operations;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.metric.PrometheusText;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterShareGroupOffsetsRequest;
import dev.seedlog.wire.message.AlterShareGroupOffsetsResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.ShareFetchRequest;
import dev.seedlog.wire.message.ShareFetchResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The metrics of brokers count the traffic between them. */
@Tag("slow")
class ClusterMetricsTest {

    private static final String SERVER = "kafka.server:type=";
    private static final String REPLICAS = "kafka.server:type=ReplicaManager,name=";
    private static final String TOPICS = "kafka.server:type=BrokerTopicMetrics,name=";
    private static final String OF_PARTITION = ",topic=orders,partition=0";
    /** Simulated nodes do not report these metrics. The Kubernetes check looks for them on a real node. */
    private static final Set<String> OF_REAL_NODES = Set.of("kafka_network_processor_idlepercent",
            "kafka_server_certificate_renewaldue", "kafka_server_certificate_remainingseconds",
            "kafka_server_kafkaserver_memoryheadroombytes");

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(7).roles("broker", "broker", "controller")
            .config("replica.lag.time.max.ms", "1000").config("replica.fetch.max.bytes", "1024")
            .config("seedlog.remote.storage.url", "s3://bucket").start();

    private double metric(int id, String name) {
        return cluster.node(id).metric(name);
    }

    @Test
    void aLostReplicaShowsInTheLeadersMetrics() {
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2).minInsyncReplicas(2));
        topic.produceAll(1, 3);
        assertEquals(0, metric(1, REPLICAS + "UnderReplicatedPartitions"));
        assertEquals(1, metric(1, REPLICAS + "AtMinIsrPartitionCount"));
        assertEquals(1, metric(1, "kafka.cluster:type=Partition,name=AtMinIsr" + OF_PARTITION));
        cluster.node(2).kill();
        cluster.awaitIsr("orders", 0, List.of(1));
        cluster.awaitUntil("the ISR has shrunk", () -> metric(1, REPLICAS + "IsrShrinksPerSec") == 1);
        assertEquals(1, metric(1, REPLICAS + "UnderReplicatedPartitions"));
        assertEquals(1, metric(1, REPLICAS + "UnderMinIsrPartitionCount"));
        assertEquals(1, metric(1, "kafka.cluster:type=Partition,name=UnderReplicated" + OF_PARTITION));
        assertEquals(1, metric(1, "kafka.cluster:type=Partition,name=UnderMinIsr" + OF_PARTITION));
        cluster.node(2).start();
        cluster.awaitServing();
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        cluster.awaitUntil("the ISR has grown", () -> metric(1, REPLICAS + "IsrExpandsPerSec") == 1);
        assertEquals(0, metric(1, REPLICAS + "UnderReplicatedPartitions"));
    }

    @Test
    void aFollowerThatLagsIsRemovedAndCounted() {
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
        topic.produceAll(1, 1);
        cluster.node(2).pause();
        topic.produce(1, (short) 1);
        cluster.awaitUntil("the ISR has shrunk", () -> metric(1, REPLICAS + "IsrShrinksPerSec") == 1);
        assertEquals(1, metric(1, REPLICAS + "UnderReplicatedPartitions"));
    }

    /** The request is sent to the group coordinator, not to the leader of the topic. */
    @Test
    void theLagOfAGroupIsKnownWhereverItsPartitionsAreLed() {
        TopicClient.create(cluster, TopicSpec.named("one").replicas(1)).produceAll(1, 7);
        TopicClient.create(cluster, TopicSpec.named("two").replicas(2)).produceAll(2, 7);
        int coordinator = cluster.coordinatorOf("readers").id();
        for (String topic : List.of("one", "two")) {
            commit(coordinator, "readers", topic, 4);
        }
        for (String topic : List.of("one", "two")) {
            String ofPartition = ",consumergroup=readers,topic=" + topic + ",partition=0";
            cluster.awaitUntil("the lag of " + topic,
                    () -> metric(coordinator, "kafka:type=consumergroup,name=lag" + ofPartition) == 3);
            assertEquals(4, metric(coordinator, "kafka:type=consumergroup,name=current_offset" + ofPartition));
        }
        assertEquals(6, metric(coordinator, "kafka:type=consumergroup,name=lag_sum,consumergroup=readers"));
        assertEquals(1, metric(coordinator, "kafka.coordinator.group:type=GroupMetadataManager,name=NumGroups"));
        assertEquals(1, metric(coordinator, "kafka.coordinator.group:type=GroupMetadataManager,name=NumGroupsEmpty"));
        assertEquals(2, metric(coordinator, "kafka.coordinator.group:type=GroupMetadataManager,name=NumOffsets"));
    }

    @Test
    void aBrokerReportsWhileItWaitsForControllers() {
        try (SimulatedCluster waiting = ClusterDriver.simulated(7).roles("broker", "controller").build()) {
            waiting.node(1).start();
            waiting.awaitUntil("it reports",
                    () -> waiting.node(1).metric("kafka.server:type=KafkaServer,name=BrokerState") == 1);
            waiting.node(2).format().start();
            waiting.awaitServing();
        }
    }

    @Test
    void dashboardAndAlertsNameMetricsThatExist() throws IOException {
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
        topic.produceAll(1, 1);
        commit(cluster.coordinatorOf("readers").id(), "readers", "orders", 0);
        cluster.awaitUntil("the lag is known", () -> prometheusText().contains("kafka_consumergroup_lag{"));
        loadSharePartition(topic);
        String metrics = prometheusText();
        for (String file : List.of("grafana-dashboard.json", "prometheus-alerts.yml")) {
            String text = Files.readString(Path.of("../../net-real/cli/src/main/dist/monitoring", file));
            List<String> names = Pattern.compile("kafka_\\w+").matcher(text).results().map(MatchResult::group)
                    .filter(name -> !OF_REAL_NODES.contains(name)).toList();
            assertTrue(names.size() > 10, file);
            names.forEach(name -> assertTrue(metrics.contains("\n" + name + "{") || metrics.contains("\n" + name + " "),
                    file + " names " + name));
        }
    }

    private void loadSharePartition(TopicClient topic) {
        var start = AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic.builder().topicName(topic.name())
                .partitions(List
                        .of(AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition.builder().build()));
        cluster.coordinatorOf("workers").call(Api.ALTER_SHARE_GROUP_OFFSETS, 0, AlterShareGroupOffsetsRequest.builder()
                .groupId("workers").topics(List.of(start.build())).build(), AlterShareGroupOffsetsResponse::read);
        var fetched = ShareFetchRequest.FetchTopic.builder().topicId(topic.id())
                .partitions(List.of(ShareFetchRequest.FetchPartition.builder().build()));
        cluster.node(1).connect().call(Api.SHARE_FETCH, 2, ShareFetchRequest.builder().groupId("workers").memberId("a")
                .maxRecords(1).maxWaitMs(5_000).topics(List.of(fetched.build())).build(), ShareFetchResponse::read);
    }

    private String prometheusText() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        cluster.nodes().forEach(node -> assertDoesNotThrow(() -> PrometheusText.write(node.metricReport(), text)));
        return text.toString(StandardCharsets.UTF_8);
    }

    private void commit(int coordinator, String group, String topic, long offset) {
        cluster.awaitUntil("the offset is committed", () -> cluster.node(coordinator).call(
                Api.OFFSET_COMMIT, 7, OffsetCommitRequest.builder().groupId(group).generationIdOrMemberEpoch(-1)
                        .topics(List.of(OffsetCommitRequest.OffsetCommitRequestTopic.builder().name(topic).partitions(
                                List.of(OffsetCommitRequest.OffsetCommitRequestPartition.builder().partitionIndex(0)
                                        .committedOffset(offset).build()))
                                .build()))
                        .build(),
                OffsetCommitResponse::read).topics().get(0).partitions().get(0).errorCode() == 0);
    }

    @Test
    void replicationIsCountedOnBothSides() {
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2).minInsyncReplicas(2));
        topic.produceAll(1, 3);
        double sent = metric(1, TOPICS + "ReplicationBytesOutPerSec");
        assertTrue(sent >= metric(1, TOPICS + "BytesInPerSec,topic=orders"), "sent " + sent);
        assertTrue(metric(2, TOPICS + "ReplicationBytesInPerSec") > 0);
        assertEquals(0, metric(1, TOPICS + "BytesOutPerSec"));
        assertTrue(metric(1, "kafka.network:type=RequestMetrics,name=TotalTimeMs,request=FetchFollower") > 0);
    }

    @Test
    void theLagOfAFollowerIsReported() {
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
        cluster.node(2).kill();
        cluster.awaitIsr("orders", 0, List.of(1));
        topic.produceAll(1, 60);
        cluster.node(2).start();
        cluster.stepUntil("it lags",
                () -> metric(2, "kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica") > 0);
        cluster.awaitUntil("it does not lag",
                () -> metric(2, "kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica") == 0);
    }

    @Test
    void aProduceThatIsNotReplicatedInTimeIsCounted() {
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
        topic.produceAll(1, 1);
        cluster.node(3).pause();
        cluster.node(2).pause();
        assertEquals(ErrorCode.REQUEST_TIMED_OUT, topic.produce(1));
        assertEquals(1, metric(1, "kafka.server:type=DelayedProduceMetrics,name=ExpiresPerSec"));
    }

    @Test
    void reportsTheTimeSinceTheLastHeartbeat() {
        cluster.node(2).pause();
        cluster.awaitUntil("the heartbeat is old", () -> metric(3, "kafka.controller:type=KafkaController,"
                + "name=TimeSinceLastHeartbeatReceivedMs,broker=2") > 5_000);
        assertTrue(metric(3,
                "kafka.controller:type=KafkaController,name=TimeSinceLastHeartbeatReceivedMs,broker=1") < 5_000);
    }

    @Test
    void electionsOutsideTheIsrAreCounted() {
        String elections = "kafka.controller:type=ControllerStats,name=";
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2).minInsyncReplicas(2));
        topic.produceAll(1, 1);
        cluster.node(2).beginStop();
        cluster.awaitIsr("orders", 0, List.of(1));
        cluster.node(1).stop();
        cluster.node(2).start();
        cluster.awaitUntil("an eligible replica leads",
                () -> metric(3, elections + "ElectionFromEligibleLeaderReplicasPerSec") == 1);
        assertEquals(0, metric(3, elections + "UncleanLeaderElectionsPerSec"));
    }

    @Test
    void uncleanElectionsAreCounted() {
        try (SimulatedCluster unsafe = ClusterDriver.simulated(7).roles("broker", "broker", "controller")
                .config("replica.lag.time.max.ms", "1000").config("unclean.leader.election.enable", "true").start()) {
            TopicClient topic = TopicClient.create(unsafe, TopicSpec.named("orders").replicas(1, 2));
            unsafe.node(2).kill();
            unsafe.awaitIsr("orders", 0, List.of(1));
            topic.produceAll(1, 1);
            unsafe.node(1).kill();
            unsafe.node(2).start();
            unsafe.awaitUntil("a replica without the record leads", () -> unsafe.node(3)
                    .metric("kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec") == 1);
        }
    }

    @Test
    void theControllersMetricsFollowAFailure() {
        String controller = "kafka.controller:type=KafkaController,name=";
        TopicClient.create(cluster, TopicSpec.named("orders").replicas(2));
        assertEquals(1, metric(3, controller + "NewActiveControllersCount"));
        assertEquals(3, metric(1, "kafka.server:type=MetadataLoader,name=CurrentControllerId"));
        cluster.node(2).kill();
        cluster.awaitUntil("broker 2 is fenced", () -> metric(3, controller + "FencedBrokerCount") == 1);
        assertEquals(1, metric(3, controller + "OfflinePartitionsCount"));
        assertEquals(1, metric(3, controller + "PreferredReplicaImbalanceCount"));
    }

    @Test
    void aControlledShutdownIsCounted() {
        TopicClient.create(cluster, TopicSpec.named("orders").replicas(2, 1)).produceAll(2, 1);
        cluster.node(2).beginStop();
        cluster.stepUntil("broker 2 shuts down",
                () -> metric(3, "kafka.controller:type=KafkaController,name=ControlledShutdownBrokerCount") == 1);
    }

    @Test
    void theLagOfAStandbyControllerIsReported() {
        String lag = "kafka.controller:type=KafkaController,name=LastAppliedRecordLagMs";
        try (SimulatedCluster quorum = ClusterDriver.simulated(7).brokers(3)
                .start()) {
            int active = quorum.activeController().id();
            int standby = active == 1 ? 2 : 1;
            assertEquals(0, quorum.node(active).metric(lag));
            quorum.nodes().stream().filter(node -> node.id() != standby).forEach(node -> node.kill());
            quorum.runFor(Duration.ofSeconds(3));
            assertEquals(3_000, quorum.node(standby).metric(lag), 1_000);
        }
    }

    @Test
    void electionsOfControllersAreMeasured() {
        String raft = SERVER + "raft-metrics.";
        try (SimulatedCluster quorum = ClusterDriver.simulated(7).brokers(3)
                .start()) {
            int first = quorum.activeController().id();
            quorum.runFor(Duration.ofSeconds(70));
            for (int id = 1; id <= 3; id++) {
                assertEquals(0, quorum.node(id).metric(raft + "election-latency-max"), "the last election is long ago");
            }
            quorum.node(first).kill();
            int second = quorum.activeController().id();
            assertTrue(quorum.node(second).metric(raft + "election-latency-max") > 0);
            assertTrue(quorum.node(second).metric(raft + "election-latency-avg") > 0);
            assertEquals(second, quorum.node(second).metric(raft + "current-vote"));
            quorum.runFor(Duration.ofSeconds(10));
            int follower = 6 - first - second;
            assertTrue(quorum.node(follower).metric(raft + "fetch-records-rate") > 0);
            assertTrue(quorum.node(second).metric(raft + "append-records-rate") > 0);
        }
    }

    /** The brokers fetch the metadata log without a vote. */
    @Test
    void observersAndTheirTrafficAreCounted() {
        assertEquals(2, metric(3, SERVER + "raft-metrics.number-of-observers"));
        double before = metric(1, SERVER + "raft-channel-metrics.incoming-byte-total");
        TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
        assertTrue(metric(1, SERVER + "raft-channel-metrics.incoming-byte-total") > before + 100);
        assertTrue(metric(1, SERVER + "raft-channel-metrics.request-total") > 0);
        assertTrue(metric(1, SERVER + "heartbeat-metrics,BrokerId=1.response-total") > 0);
    }

    @Test
    void aReassignmentIsCountedOnBothSides() {
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1));
        topic.produceAll(1, 100);
        assertTrue(cluster.call(PlacementCalls.reassign(new TopicPartition("orders", 0), List.of(2))).isOk());
        cluster.awaitUntil("it is reassigned", () -> metric(1, REPLICAS + "ReassigningPartitions") == 1);
        cluster.awaitLeader("orders", 0, 2);
        assertTrue(metric(1, TOPICS + "ReassignmentBytesOutPerSec") > 5_000);
        assertTrue(metric(2, TOPICS + "ReassignmentBytesInPerSec") > 5_000);
        cluster.awaitUntil("it is complete", () -> metric(2, REPLICAS + "ReassigningPartitions") == 0);
    }

    @Test
    void connectionsAndRequestsToControllersAreCounted() {
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
        topic.produceAll(1, 1);
        cluster.node(2).pause();
        topic.produce(1, (short) 1);
        cluster.awaitUntil("the leader has asked for a smaller ISR",
                () -> metric(1, SERVER + "alter-partition-metrics,BrokerId=1.connection-count") == 1);
        for (String type : List.of("heartbeat-metrics,BrokerId=1", "forwarding-metrics,BrokerId=1",
                "raft-channel-metrics")) {
            assertEquals(1, metric(1, SERVER + type + ".connection-count"), type);
        }
        assertTrue(metric(1, SERVER + "ForwardingManager.RemoteTimeMs.p99") > 0);
        cluster.node(3).kill().start();
        cluster.awaitUntil("broker 1 has connected again",
                () -> metric(1, SERVER + "heartbeat-metrics,BrokerId=1.connection-creation-total") == 2);
        assertEquals(1, metric(1, SERVER + "heartbeat-metrics,BrokerId=1.connection-count"));
    }

    @Test
    void fetchesFromEachLeaderAreCounted() {
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
        topic.produceAll(1, 3);
        String leader = ",clientId=ReplicaFetcherThread-0-1,brokerHost=" + cluster.node(1).host()
                + ",brokerPort=9092";
        assertTrue(metric(2, SERVER + "FetcherStats,name=RequestsPerSec" + leader) >= 3);
        assertEquals(metric(2, TOPICS + "ReplicationBytesInPerSec"),
                metric(2, SERVER + "FetcherStats,name=BytesPerSec" + leader));
    }

    /** Broker 2 does not get the new leader epoch. */
    @Test
    void aFencedFollowerIsCounted() {
        String failed = SERVER + "ReplicaFetcherManager,name=FailedPartitionsCount,clientId=Replica";
        String lag = SERVER + "FetcherLagMetrics,name=ConsumerLag,clientId=ReplicaFetcherThread-0-1" + OF_PARTITION;
        TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
        topic.produceAll(1, 1);

        cluster.partition(List.of(cluster.node(2)), List.of(cluster.node(3)));
        cluster.node(1).kill().start();
        cluster.awaitUntil("broker 2 is fenced", () -> metric(2, failed) == 1);
        cluster.heal();
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        cluster.awaitUntil("broker 2 follows again", () -> metric(2, failed) == 0);
        assertEquals(0, metric(2, lag));
    }
}
