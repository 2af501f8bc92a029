package dev.seedlog.specs.cluster.replication;

import static dev.seedlog.specs.cluster.TopicRequests.metadataOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import dev.seedlog.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import dev.seedlog.wire.message.IncrementalAlterConfigsResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The effects of the replication settings. Each test compares the times of clusters that differ in one setting. */
class ReplicationSettingsTest {

    private static final long SECOND = Nanos.ofSeconds(1);
    private static final long MILLI = SECOND / 1_000;
    /** A topic whose records are acknowledged only when both brokers have them. */
    private static final TopicSpec ON_BOTH = TopicSpec.named("orders").replicas(1, 2).minInsyncReplicas(2);

    private static SimulatedCluster twoBrokers(String... settings) {
        SimulatedCluster.Builder builder = ClusterDriver.simulated(1).roles("broker", "broker", "controller");
        for (int i = 0; i < settings.length; i += 2) {
            builder.config(settings[i], settings[i + 1]);
        }
        return builder.start();
    }

    /** The time until a replica that is missing many records has caught up. */
    private static long catchUpMs(String... settings) {
        try (SimulatedCluster cluster = twoBrokers(settings)) {
            TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
            cluster.node(2).kill();
            cluster.awaitIsr("orders", 0, List.of(1));
            topic.produceAll(1, 100);
            cluster.world().network().setLatency(cluster.node(1).machine(), cluster.node(2).machine(), 50 * MILLI,
                    50 * MILLI);
            cluster.node(2).start();
            cluster.awaitServing();
            long before = cluster.nowNanos();
            cluster.awaitIsr("orders", 0, List.of(1, 2));
            return (cluster.nowNanos() - before) / MILLI;
        }
    }

    @Test
    void limitsTheBytesFetchedFromAPartition() {
        long atOnce = catchUpMs();
        long oneByOne = catchUpMs("replica.fetch.max.bytes", "1");
        assertTrue(oneByOne > atOnce + 3_000, oneByOne + " and " + atOnce + " ms");
    }

    @Test
    void limitsTheBytesFetchedFromAllPartitions() {
        long atOnce = catchUpMs();
        long oneByOne = catchUpMs("replica.fetch.response.max.bytes", "1");
        assertTrue(oneByOne > atOnce + 3_000, oneByOne + " and " + atOnce + " ms");
    }

    /** The time until a record is acknowledged that both replicas must have. */
    private static long acknowledgedMs(String... settings) {
        try (SimulatedCluster cluster = twoBrokers(settings)) {
            TopicClient topic = TopicClient.create(cluster, ON_BOTH);
            topic.produceAll(1, 1);
            cluster.runFor(Duration.ofSeconds(3));
            long before = cluster.nowNanos();
            topic.produceAll(1, 1);
            return (cluster.nowNanos() - before) / MILLI;
        }
    }

    @Test
    void appliesTheMinimumBytesAndWaitOfFetches() {
        assertTrue(acknowledgedMs("replica.fetch.wait.max.ms", "2500") < 100, "one byte is enough");
        long slow = acknowledgedMs("replica.fetch.min.bytes", "100000", "replica.fetch.wait.max.ms", "2500");
        assertTrue(slow > 300, slow + " ms");
        assertTrue(acknowledgedMs("replica.fetch.min.bytes", "100000", "replica.fetch.wait.max.ms", "50") < 200);
    }

    /** The time until the controller fences a broker whose heartbeats are lost. */
    private static long fencedAfterMs(String sessionMs) {
        try (SimulatedCluster cluster = twoBrokers("broker.session.timeout.ms", sessionMs)) {
            cluster.createTopic(TopicSpec.named("orders").replicas(1, 2));
            cluster.node(1).isolate();
            long before = cluster.nowNanos();
            cluster.awaitLeader("orders", 0, 2);
            return (cluster.nowNanos() - before) / MILLI;
        }
    }

    @Test
    void fencesABrokerAfterTheSessionTimeout() {
        long soon = fencedAfterMs("4000");
        long late = fencedAfterMs("15000");
        assertTrue(soon < 5_000, soon + " ms");
        assertTrue(late > 12_000 && late < 16_000, late + " ms");
    }

    @Test
    void sendsHeartbeatsPeriodically() {
        assertEquals(0, timesFenced("1000"));
        assertTrue(timesFenced("10000") > 0, "a session of four seconds ends meanwhile");
    }

    private static int timesFenced(String heartbeatMs) {
        try (SimulatedCluster cluster = twoBrokers("broker.session.timeout.ms", "4000", "broker.heartbeat.interval.ms",
                heartbeatMs)) {
            int fenced = 0;
            for (int i = 0; i < 30; i++) {
                cluster.runFor(Duration.ofSeconds(1));
                fenced += metadataOf(cluster.node(1)).brokers().size() < 2 ? 1 : 0;
            }
            return fenced;
        }
    }

    @Test
    void electsPreferredLeadersIfEnabled() {
        assertEquals(1, leaderAfterARestart("true", "3"));
        assertEquals(2, leaderAfterARestart("true", "300"));
        assertEquals(2, leaderAfterARestart("false", "3"));
    }

    private static int leaderAfterARestart(String enabled, String intervalSeconds) {
        try (SimulatedCluster cluster = twoBrokers("auto.leader.rebalance.enable", enabled,
                "leader.imbalance.check.interval.seconds", intervalSeconds)) {
            TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
            cluster.node(1).kill();
            cluster.awaitLeader("orders", 0, 2);
            cluster.node(1).start();
            cluster.awaitServing();
            cluster.awaitIsr("orders", 0, List.of(1, 2));
            cluster.runFor(Duration.ofSeconds(10));
            return topic.describe(2).leaderId();
        }
    }

    @Test
    void electsUncleanLeadersPeriodically() {
        assertEquals(2, leaderAfterUncleanElectionsWereEnabled("3000"));
        assertEquals(-1, leaderAfterUncleanElectionsWereEnabled("300000"));
    }

    private static int leaderAfterUncleanElectionsWereEnabled(String intervalMs) {
        try (SimulatedCluster cluster =
                twoBrokers("unclean.leader.election.interval.ms", intervalMs, "replica.lag.time.max.ms",
                        "1000")) {
            TopicClient topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(1, 2));
            cluster.node(2).kill();
            cluster.awaitIsr("orders", 0, List.of(1));
            cluster.node(1).kill();
            cluster.node(2).start();
            cluster.runFor(Duration.ofSeconds(5));
            cluster.awaitUntil("the partition has no leader", () -> topic.describe(2).leaderId() == -1);
            IncrementalAlterConfigsRequest allow = IncrementalAlterConfigsRequest.builder().resources(List.of(
                    AlterConfigsResource.builder().resourceType(ConfigResource.TOPIC).resourceName(topic.name())
                            .configs(List
                                    .of(AlterableConfig.builder().name("unclean.leader.election.enable").value("true")
                                            .build()))
                            .build()))
                    .build();
            assertEquals(0, cluster.node(2).call(Api.INCREMENTAL_ALTER_CONFIGS, 1, allow,
                    IncrementalAlterConfigsResponse::read).responses().get(0).errorCode());
            cluster.runFor(Duration.ofSeconds(10));
            return topic.describe(2).leaderId();
        }
    }

    @Test
    void consumersAreSentToAReplicaInTheirRack() {
        assertEquals(-1, replicaForRack2(null));
        assertEquals(2, replicaForRack2("org.apache.kafka.common.replica.RackAwareReplicaSelector"));
    }

    /** The preferred replica that a leader in another rack returns to a consumer; -1 if there is none. */
    private static int replicaForRack2(String selector) {
        try (SimulatedCluster cluster = withRacks(selector)) {
            TopicClient topic = TopicClient.create(cluster, ON_BOTH);
            topic.produceAll(1, 3);
            cluster.runFor(Duration.ofSeconds(1));
            return fetchFromOtherRack(cluster, 1, topic, 0, -1).preferredReadReplica();
        }
    }

    /** A follower would send the consumer back to the leader. */
    @Test
    void aConsumerWhosePositionWasTruncatedIsNotSentToAFollower() {
        try (SimulatedCluster cluster = withRacks("org.apache.kafka.common.replica.RackAwareReplicaSelector")) {
            TopicClient topic = TopicClient.create(cluster, ON_BOTH);
            topic.produceAll(1, 3);
            cluster.node(1).kill().start();
            cluster.awaitServing();
            cluster.awaitIsr("orders", 0, List.of(1, 2));
            int leader = cluster.leaderOf("orders", 0).id();
            topic.produceAll(leader, 3);
            cluster.runFor(Duration.ofSeconds(1));
            assertEquals(3 - leader, fetchFromOtherRack(cluster, leader, topic, 3, 0).preferredReadReplica());
            FetchResponse.PartitionData truncated = fetchFromOtherRack(cluster, leader, topic, 4, 0);
            assertEquals(-1, truncated.preferredReadReplica());
            assertEquals(3, truncated.divergingEpoch().endOffset());
        }
    }

    /** The leader would send the consumer back to the follower. */
    @Test
    void aFollowerWithoutRecordsServesAConsumerAtItsEnd() {
        try (SimulatedCluster cluster = withRacks("org.apache.kafka.common.replica.RackAwareReplicaSelector")) {
            TopicClient topic = TopicClient.create(cluster, ON_BOTH);
            cluster.runFor(Duration.ofSeconds(1));
            assertEquals(0, fetchFromOtherRack(cluster, 2, topic, 0, 0).errorCode());
        }
    }

    /** The high watermark checkpoint is outside the partition directory, so it is newer than the restored log. */
    @Test
    void aRestoredFollowerDoesNotServeRecordsThatWereNeverCommitted() {
        try (SimulatedCluster cluster = withRacks("org.apache.kafka.common.replica.RackAwareReplicaSelector")) {
            TopicClient topic = TopicClient.create(cluster, ON_BOTH);
            topic.produceAll(1, 3);
            cluster.node(1).isolateFromBrokers();
            assertEquals(ErrorCode.NONE, topic.produce(1, (short) 1));
            cluster.node(1).stop();
            Runnable restore = cluster.node(1).disk().backUp("/data/orders-0");
            cluster.awaitLeader("orders", 0, 2);
            cluster.heal();
            cluster.node(1).start().awaitServing();
            cluster.awaitIsr("orders", 0, List.of(1, 2));
            cluster.runFor(Duration.ofSeconds(1));
            topic.produceAll(cluster.leaderOf("orders", 0).id(), 3);

            cluster.node(1).stop();
            restore.run();
            cluster.node(1).isolateFromBrokers();
            cluster.node(1).start().awaitServing();
            cluster.runFor(Duration.ofSeconds(1));
            FetchResponse.PartitionData restored = fetchFromOtherRack(cluster, 1, topic, 3, 0);
            assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER.code(), restored.errorCode(), restored::toString);

            cluster.heal();
            cluster.awaitIsr("orders", 0, List.of(1, 2));
            cluster.runFor(Duration.ofSeconds(1));
            assertEquals(6, fetchFromOtherRack(cluster, 1, topic, 3, 0).highWatermark());
        }
    }

    private static SimulatedCluster withRacks(String selector) {
        return ClusterDriver.simulated(2).roles("broker", "broker", "controller").config("broker.rack", "rack{id}")
                .config("replica.selector.class", selector).start();
    }

    /** The response of broker 1 or 2 to a consumer in the rack of the other one. */
    private static FetchResponse.PartitionData fetchFromOtherRack(SimulatedCluster cluster, int broker,
            TopicClient topic, long offset, int lastFetchedEpoch) {
        FetchResponse response = cluster.node(broker).call(Api.FETCH, 13, FetchRequest.builder()
                .maxBytes(1_000).sessionEpoch(-1).rackId("rack" + (3 - broker))
                .topics(List.of(FetchRequest.FetchTopic.builder()
                        .topicId(topic.id()).partitions(List.of(FetchRequest.FetchPartition.builder().partition(0)
                                .fetchOffset(offset).lastFetchedEpoch(lastFetchedEpoch).currentLeaderEpoch(-1)
                                .partitionMaxBytes(1_000).build()))
                        .build()))
                .build(), FetchResponse::read);
        return response.responses().get(0).partitions().get(0);
    }

    @Test
    void retriesAnUnresponsiveLeaderAfterTheTimeout() {
        long soon = inSyncAfterSilenceMs("1000");
        long late = inSyncAfterSilenceMs("20000");
        // With a long timeout, the follower waits until it has detected the silence and opened another connection.
        assertTrue(soon < 2_000 && late > 3_000, soon + " and " + late + " ms");
    }

    /** The connections between the replicas are dead, and neither end notices it. */
    private static long inSyncAfterSilenceMs(String socketTimeoutMs) {
        try (SimulatedCluster cluster =
                twoBrokers("replica.socket.timeout.ms", socketTimeoutMs, "replica.lag.time.max.ms",
                        "100000")) {
            TopicClient topic = TopicClient.create(cluster, ON_BOTH);
            topic.produceAll(1, 3);
            cluster.world().network().silence(cluster.node(1).machine(), cluster.node(2).machine());
            long before = cluster.nowNanos();
            cluster.awaitUntil("both have a record", () -> topic.produce(1) == ErrorCode.NONE);
            return (cluster.nowNanos() - before) / MILLI;
        }
    }

    @Test
    void retriesAFailedPartitionAfterTheBackoff() {
        long soon = inSyncWithASlowLeaderMs("200");
        long late = inSyncWithASlowLeaderMs("20000");
        assertTrue(soon < 5_000 && late > 15_000, soon + " and " + late + " ms");
    }

    /** The leader gets the metadata of the new topic after the follower's first fetch. */
    private static long inSyncWithASlowLeaderMs(String backoffMs) {
        try (SimulatedCluster cluster =
                twoBrokers("replica.fetch.backoff.ms", backoffMs, "replica.lag.time.max.ms", "100000")) {
            cluster.world().network().setLatency(cluster.node(3).machine(), cluster.node(1).machine(), 300 * MILLI,
                    300 * MILLI);
            long before = cluster.nowNanos();
            TopicClient topic = TopicClient.create(cluster, ON_BOTH);
            cluster.awaitUntil("both have a record", () -> topic.produce(1) == ErrorCode.NONE);
            return (cluster.nowNanos() - before) / MILLI;
        }
    }

    @Test
    void anOffsetCommitTimesOut() {
        long soon = rejectedCommitMs("300");
        long late = rejectedCommitMs("9000");
        assertTrue(soon >= 300 && soon < 1_000 && late >= 9_000 && late < 10_000, soon + " and " + late + " ms");
    }

    /** Two replicas must have each committed record, and one of them receives nothing. */
    private static long rejectedCommitMs(String timeoutMs) {
        try (SimulatedCluster cluster =
                twoBrokers("offsets.commit.timeout.ms", timeoutMs, "replica.lag.time.max.ms", "100000",
                        "offsets.topic.replication.factor", "2", "offsets.topic.num.partitions", "1")) {
            cluster.createTopic(TopicSpec.named("orders").replicas(1, 2));
            int[] coordinator = new int[1];
            cluster.awaitUntil("there is a coordinator", () -> {
                FindCoordinatorResponse.Coordinator found = cluster.node(1).call(Api.FIND_COORDINATOR,
                        4, FindCoordinatorRequest.builder().coordinatorKeys(List.of("group")).build(),
                        FindCoordinatorResponse::read).coordinators().get(0);
                coordinator[0] = found.nodeId();
                return found.errorCode() == 0 && commit(cluster, found.nodeId()) == 0;
            });
            cluster.partition(List.of(cluster.node(1)), List.of(cluster.node(2)));
            long before = cluster.nowNanos();
            assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE.code(), commit(cluster, coordinator[0]));
            return (cluster.nowNanos() - before) / MILLI;
        }
    }

    private static int commit(SimulatedCluster cluster, int coordinator) {
        return cluster.node(coordinator).call(Api.OFFSET_COMMIT, 8, OffsetCommitRequest.builder()
                .groupId("group").generationIdOrMemberEpoch(-1).memberId("").topics(List.of(
                        OffsetCommitRequest.OffsetCommitRequestTopic.builder().name("orders").partitions(List.of(
                                OffsetCommitRequest.OffsetCommitRequestPartition.builder().partitionIndex(0)
                                        .committedOffset(1).committedLeaderEpoch(-1).build()))
                                .build()))
                .build(),
                OffsetCommitResponse::read).topics().get(0).partitions().get(0).errorCode();
    }

    @ParameterizedTest
    @EnumSource(names = {"SEEDLOG", "KAFKA_3_9"})
    void aReassignmentDoesNotRaiseTheMinimumIsr(Dialect controller) {
        try (SimulatedCluster cluster = ClusterDriver.simulated(1).roles("broker", "broker", "controller").build()) {
            cluster.node(3).speak(controller);
            TopicClient topic =
                    TopicClient.create(cluster.start(), TopicSpec.named("orders").replicas(1).minInsyncReplicas(2));
            cluster.node(2).isolateFrom(cluster.node(1));
            assertTrue(cluster.call(PlacementCalls.reassign(new TopicPartition("orders", 0), List.of(1, 2))).isOk());
            cluster.runFor(Duration.ofSeconds(1));
            assertEquals(ErrorCode.NONE, topic.produce(1));

            cluster.heal();
            cluster.awaitIsr("orders", 0, List.of(1, 2));
            cluster.node(2).stop();
            cluster.runFor(Duration.ofSeconds(1));
            assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, topic.produce(1));
        }
    }
}
