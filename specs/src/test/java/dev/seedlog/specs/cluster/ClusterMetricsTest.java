package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The metrics of brokers count the traffic between them. */
class ClusterMetricsTest {

    private static final String SERVER = "kafka.server:type=";
    private static final String REPLICAS = "kafka.server:type=ReplicaManager,name=";
    private static final String TOPICS = "kafka.server:type=BrokerTopicMetrics,name=";
    private static final String OF_PARTITION = ",topic=orders,partition=0";

    private final SimCluster cluster = new SimCluster(7, SimOptions.calm(), "broker", "broker", "controller")
            .with("replica.lag.time.max.ms", "1000").with("replica.fetch.max.bytes", "1024").start().awaitReady();

    private double metric(int id, String name) {
        return cluster.metric(id, name);
    }

    @Test
    void aLostReplicaShowsInTheLeadersMetrics() {
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2);
        topic.produceAll(1, 3);
        assertEquals(0, metric(1, REPLICAS + "UnderReplicatedPartitions"));
        assertEquals(1, metric(1, REPLICAS + "AtMinIsrPartitionCount"));
        assertEquals(1, metric(1, "kafka.cluster:type=Partition,name=AtMinIsr" + OF_PARTITION));
        cluster.member(2).machine().kill();
        topic.awaitIsr(1, 1);
        cluster.awaitMetric("the ISR has shrunk", () -> metric(1, REPLICAS + "IsrShrinksPerSec") == 1);
        assertEquals(1, metric(1, REPLICAS + "UnderReplicatedPartitions"));
        assertEquals(1, metric(1, REPLICAS + "UnderMinIsrPartitionCount"));
        assertEquals(1, metric(1, "kafka.cluster:type=Partition,name=UnderReplicated" + OF_PARTITION));
        assertEquals(1, metric(1, "kafka.cluster:type=Partition,name=UnderMinIsr" + OF_PARTITION));
        cluster.start(cluster.member(2));
        cluster.awaitReady();
        topic.awaitIsr(1, 1, 2);
        cluster.awaitMetric("the ISR has grown", () -> metric(1, REPLICAS + "IsrExpandsPerSec") == 1);
        assertEquals(0, metric(1, REPLICAS + "UnderReplicatedPartitions"));
    }

    @Test
    void aFollowerThatLagsIsRemovedAndCounted() {
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
        topic.produceAll(1, 1);
        cluster.member(2).machine().pause();
        topic.produce(1, (short) 1);
        cluster.awaitMetric("the ISR has shrunk", () -> metric(1, REPLICAS + "IsrShrinksPerSec") == 1);
        assertEquals(1, metric(1, REPLICAS + "UnderReplicatedPartitions"));
    }

    /** The request is sent to the group coordinator, not to the leader of the topic. */
    @Test
    void theLagOfAGroupIsKnownWhereverItsPartitionsAreLed() {
        new SimTopic(cluster, "one", 1, 1).produceAll(1, 7);
        new SimTopic(cluster, "two", 1, 2).produceAll(2, 7);
        int coordinator = coordinatorOf("readers");
        for (String topic : List.of("one", "two")) {
            commit(coordinator, "readers", topic, 4);
        }
        for (String topic : List.of("one", "two")) {
            String ofPartition = ",consumergroup=readers,topic=" + topic + ",partition=0";
            cluster.awaitMetric("the lag of " + topic,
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
        SimCluster waiting = new SimCluster(7, SimOptions.calm(), "broker", "controller");
        waiting.start(waiting.member(1));
        waiting.awaitMetric("it reports",
                () -> waiting.metric(1, "kafka.server:type=KafkaServer,name=BrokerState") == 1);
        waiting.format(waiting.member(2), "the-cluster");
        waiting.start(waiting.member(2));
        waiting.awaitReady();
    }

    @Test
    void dashboardAndAlertsNameMetricsThatExist() throws IOException {
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
        topic.produceAll(1, 1);
        commit(coordinatorOf("readers"), "readers", "orders", 0);
        cluster.awaitMetric("the lag is known", () -> cluster.prometheusText().contains("kafka_consumergroup_lag{"));
        String metrics = cluster.prometheusText();
        for (String file : List.of("grafana-dashboard.json", "prometheus-alerts.yml")) {
            String text = Files.readString(Path.of("../net-real/cli/src/main/dist/monitoring", file));
            List<String> names = Pattern.compile("kafka_\\w+").matcher(text).results().map(MatchResult::group).toList();
            assertTrue(names.size() > 10, file);
            names.forEach(name -> assertTrue(metrics.contains("\n" + name + "{") || metrics.contains("\n" + name + " "),
                    file + " names " + name));
        }
    }

    private int coordinatorOf(String group) {
        int[] found = {-1};
        cluster.await("the coordinator of " + group, () -> {
            FindCoordinatorResponse response = cluster.call(cluster.member(1).clients(), Api.FIND_COORDINATOR, 2,
                    FindCoordinatorRequest.builder().key(group).build(), FindCoordinatorResponse::read);
            found[0] = response.errorCode() == 0 ? response.nodeId() : -1;
            return found[0] > 0;
        });
        return found[0];
    }

    private void commit(int coordinator, String group, String topic, long offset) {
        cluster.await("the offset is committed", () -> cluster.call(cluster.member(coordinator).clients(),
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
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2);
        topic.produceAll(1, 3);
        double sent = metric(1, TOPICS + "ReplicationBytesOutPerSec");
        assertTrue(sent >= metric(1, TOPICS + "BytesInPerSec,topic=orders"), "sent " + sent);
        assertTrue(metric(2, TOPICS + "ReplicationBytesInPerSec") > 0);
        assertEquals(0, metric(1, TOPICS + "BytesOutPerSec"));
        assertTrue(metric(1, "kafka.network:type=RequestMetrics,name=TotalTimeMs,request=FetchFollower") > 0);
    }

    @Test
    void theLagOfAFollowerIsReported() {
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
        cluster.member(2).machine().kill();
        topic.awaitIsr(1, 1);
        topic.produceAll(1, 60);
        cluster.start(cluster.member(2));
        cluster.await("it lags",
                () -> metric(2, "kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica") > 0);
        cluster.awaitMetric("it does not lag",
                () -> metric(2, "kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica") == 0);
    }

    @Test
    void aProduceThatIsNotReplicatedInTimeIsCounted() {
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
        topic.produceAll(1, 1);
        cluster.member(3).machine().pause();
        cluster.member(2).machine().pause();
        assertEquals(ErrorCode.REQUEST_TIMED_OUT, topic.produce(1));
        assertEquals(1, metric(1, "kafka.server:type=DelayedProduceMetrics,name=ExpiresPerSec"));
    }

    @Test
    void reportsTheTimeSinceTheLastHeartbeat() {
        cluster.member(2).machine().pause();
        cluster.awaitMetric("the heartbeat is old", () -> metric(3, "kafka.controller:type=KafkaController,"
                + "name=TimeSinceLastHeartbeatReceivedMs,broker=2") > 5_000);
        assertTrue(metric(3,
                "kafka.controller:type=KafkaController,name=TimeSinceLastHeartbeatReceivedMs,broker=1") < 5_000);
    }

    @Test
    void electionsOutsideTheIsrAreCounted() {
        String elections = "kafka.controller:type=ControllerStats,name=";
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2);
        topic.produceAll(1, 1);
        cluster.member(2).machine().stop();
        topic.awaitIsr(1, 1);
        cluster.member(1).machine().stop();
        cluster.await("broker 1 has stopped", () -> !cluster.member(1).machine().running());
        cluster.start(cluster.member(2));
        cluster.awaitMetric("an eligible replica leads",
                () -> metric(3, elections + "ElectionFromEligibleLeaderReplicasPerSec") == 1);
        assertEquals(0, metric(3, elections + "UncleanLeaderElectionsPerSec"));
    }

    @Test
    void uncleanElectionsAreCounted() {
        SimCluster unsafe = new SimCluster(7, SimOptions.calm(), "broker", "broker", "controller")
                .with("replica.lag.time.max.ms", "1000").with("unclean.leader.election.enable", "true").start()
                .awaitReady();
        SimTopic topic = new SimTopic(unsafe, "orders", 1, 1, 2);
        unsafe.member(2).machine().kill();
        topic.awaitIsr(1, 1);
        topic.produceAll(1, 1);
        unsafe.member(1).machine().kill();
        unsafe.start(unsafe.member(2));
        unsafe.awaitMetric("a replica without the record leads",
                () -> unsafe.metric(3, "kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec") == 1);
    }

    @Test
    void theControllersMetricsFollowAFailure() {
        String controller = "kafka.controller:type=KafkaController,name=";
        new SimTopic(cluster, "orders", 1, 2);
        assertEquals(1, metric(3, controller + "NewActiveControllersCount"));
        assertEquals(3, metric(1, "kafka.server:type=MetadataLoader,name=CurrentControllerId"));
        cluster.member(2).machine().kill();
        cluster.awaitMetric("broker 2 is fenced", () -> metric(3, controller + "FencedBrokerCount") == 1);
        assertEquals(1, metric(3, controller + "OfflinePartitionsCount"));
        assertEquals(1, metric(3, controller + "PreferredReplicaImbalanceCount"));
    }

    @Test
    void aControlledShutdownIsCounted() {
        new SimTopic(cluster, "orders", 1, 2, 1).produceAll(2, 1);
        cluster.member(2).machine().stop();
        cluster.await("broker 2 shuts down",
                () -> metric(3, "kafka.controller:type=KafkaController,name=ControlledShutdownBrokerCount") == 1);
    }

    @Test
    void theLagOfAStandbyControllerIsReported() {
        String lag = "kafka.controller:type=KafkaController,name=LastAppliedRecordLagMs";
        SimCluster quorum = new SimCluster(7, SimOptions.calm(), SimCluster.BOTH, SimCluster.BOTH, SimCluster.BOTH)
                .start().awaitReady();
        int active = quorum.awaitLeader().id();
        int standby = active == 1 ? 2 : 1;
        assertEquals(0, quorum.metric(active, lag));
        quorum.members.stream().filter(member -> member.id() != standby).forEach(member -> member.machine().kill());
        quorum.world.runFor(3 * SimCluster.SECOND);
        assertEquals(3_000, quorum.metric(standby, lag), 1_000);
    }

    @Test
    void electionsOfControllersAreMeasured() {
        String raft = SERVER + "raft-metrics.";
        SimCluster quorum = new SimCluster(7, SimOptions.calm(), SimCluster.BOTH, SimCluster.BOTH, SimCluster.BOTH)
                .start().awaitReady();
        int first = quorum.awaitLeader().id();
        quorum.world.runFor(70 * SimCluster.SECOND);
        for (int id = 1; id <= 3; id++) {
            assertEquals(0, quorum.metric(id, raft + "election-latency-max"), "the last election is long ago");
        }
        quorum.member(first).machine().kill();
        int second = quorum.awaitLeader().id();
        assertTrue(quorum.metric(second, raft + "election-latency-max") > 0);
        assertTrue(quorum.metric(second, raft + "election-latency-avg") > 0);
        assertEquals(second, quorum.metric(second, raft + "current-vote"));
        quorum.world.runFor(10 * SimCluster.SECOND);
        int follower = 6 - first - second;
        assertTrue(quorum.metric(follower, raft + "fetch-records-rate") > 0);
        assertTrue(quorum.metric(second, raft + "append-records-rate") > 0);
    }

    /** The brokers fetch the metadata log without a vote. */
    @Test
    void observersAndTheirTrafficAreCounted() {
        assertEquals(2, metric(3, SERVER + "raft-metrics.number-of-observers"));
        double before = metric(1, SERVER + "raft-channel-metrics.incoming-byte-total");
        new SimTopic(cluster, "orders", 1, 1, 2);
        assertTrue(metric(1, SERVER + "raft-channel-metrics.incoming-byte-total") > before + 100);
        assertTrue(metric(1, SERVER + "raft-channel-metrics.request-total") > 0);
        assertTrue(metric(1, SERVER + "heartbeat-metrics,BrokerId=1.response-total") > 0);
    }

    @Test
    void aReassignmentIsCountedOnBothSides() {
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1);
        topic.produceAll(1, 100);
        topic.reassign(2);
        cluster.awaitMetric("it is reassigned", () -> metric(1, REPLICAS + "ReassigningPartitions") == 1);
        topic.awaitLeader(1, 2);
        assertTrue(metric(1, TOPICS + "ReassignmentBytesOutPerSec") > 5_000);
        assertTrue(metric(2, TOPICS + "ReassignmentBytesInPerSec") > 5_000);
        cluster.awaitMetric("it is complete", () -> metric(2, REPLICAS + "ReassigningPartitions") == 0);
    }

    @Test
    void connectionsAndRequestsToControllersAreCounted() {
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
        topic.produceAll(1, 1);
        cluster.member(2).machine().pause();
        topic.produce(1, (short) 1);
        cluster.awaitMetric("the leader has asked for a smaller ISR",
                () -> metric(1, SERVER + "alter-partition-metrics,BrokerId=1.connection-count") == 1);
        for (String type : List.of("heartbeat-metrics,BrokerId=1", "forwarding-metrics,BrokerId=1",
                "raft-channel-metrics")) {
            assertEquals(1, metric(1, SERVER + type + ".connection-count"), type);
        }
        assertTrue(metric(1, SERVER + "ForwardingManager.RemoteTimeMs.p99") > 0);
        cluster.member(3).machine().kill();
        cluster.start(cluster.member(3));
        cluster.awaitMetric("broker 1 has connected again",
                () -> metric(1, SERVER + "heartbeat-metrics,BrokerId=1.connection-creation-total") == 2);
        assertEquals(1, metric(1, SERVER + "heartbeat-metrics,BrokerId=1.connection-count"));
    }

    @Test
    void fetchesFromEachLeaderAreCounted() {
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
        topic.produceAll(1, 3);
        String leader = ",clientId=ReplicaFetcherThread-0-1,brokerHost=" + cluster.member(1).machine().host()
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
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
        topic.produceAll(1, 1);
        List<SimNode> follower = List.of(cluster.member(2).machine());
        cluster.world.network().partition(follower, List.of(cluster.member(3).machine()));
        cluster.member(1).machine().kill();
        cluster.start(cluster.member(1));
        cluster.awaitMetric("broker 2 is fenced", () -> metric(2, failed) == 1);
        cluster.world.network().heal();
        topic.awaitIsr(1, 1, 2);
        cluster.awaitMetric("broker 2 follows again", () -> metric(2, failed) == 0);
        assertEquals(0, metric(2, lag));
    }
}
