package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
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
import java.util.List;
import org.junit.jupiter.api.Test;

/** The effects of the replication settings. Each test compares the times of clusters that differ in one setting. */
class ReplicationSettingsTest {

    private static final long SECOND = SimCluster.SECOND;
    private static final long MILLI = SECOND / 1_000;

    private static SimCluster twoBrokers(String... settings) {
        SimCluster cluster = new SimCluster(1, SimOptions.calm(), "broker", "broker", "controller");
        for (int i = 0; i < settings.length; i += 2) {
            cluster.with(settings[i], settings[i + 1]);
        }
        return cluster.start().awaitReady();
    }

    /** The time until a replica that lacks many records has caught up. */
    private static long catchUpMs(String... settings) {
        SimCluster cluster = twoBrokers(settings);
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
        cluster.member(2).machine().kill();
        topic.awaitIsr(1, 1);
        topic.produceAll(1, 100);
        cluster.world.network().setLatency(cluster.member(1).machine(), cluster.member(2).machine(), 50 * MILLI,
                50 * MILLI);
        cluster.start(cluster.member(2));
        cluster.awaitReady();
        long before = cluster.world.nowNanos();
        topic.awaitIsr(1, 1, 2);
        return (cluster.world.nowNanos() - before) / MILLI;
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
        SimCluster cluster = twoBrokers(settings);
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2);
        topic.produceAll(1, 1);
        cluster.world.runFor(3 * SECOND);
        long before = cluster.world.nowNanos();
        topic.produceAll(1, 1);
        return (cluster.world.nowNanos() - before) / MILLI;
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
        SimCluster cluster = twoBrokers("broker.session.timeout.ms", sessionMs);
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
        cluster.world.network().partition(List.of(cluster.member(1).machine()),
                List.of(cluster.member(2).machine(), cluster.member(3).machine()));
        long before = cluster.world.nowNanos();
        topic.awaitLeader(2, 2);
        return (cluster.world.nowNanos() - before) / MILLI;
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
        SimCluster cluster = twoBrokers("broker.session.timeout.ms", "4000", "broker.heartbeat.interval.ms",
                heartbeatMs);
        int fenced = 0;
        for (int i = 0; i < 30; i++) {
            cluster.world.runFor(SECOND);
            fenced += cluster.metadata(cluster.member(1)).brokers().size() < 2 ? 1 : 0;
        }
        return fenced;
    }

    @Test
    void electsPreferredLeadersIfEnabled() {
        assertEquals(1, leaderAfterARestart("true", "3"));
        assertEquals(2, leaderAfterARestart("true", "300"));
        assertEquals(2, leaderAfterARestart("false", "3"));
    }

    private static int leaderAfterARestart(String enabled, String intervalSeconds) {
        SimCluster cluster = twoBrokers("auto.leader.rebalance.enable", enabled,
                "leader.imbalance.check.interval.seconds", intervalSeconds);
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
        cluster.member(1).machine().kill();
        topic.awaitLeader(2, 2);
        cluster.start(cluster.member(1));
        cluster.awaitReady();
        topic.awaitIsr(2, 1, 2);
        cluster.world.runFor(10 * SECOND);
        return topic.seenBy(2).leaderId();
    }

    @Test
    void electsUncleanLeadersPeriodically() {
        assertEquals(2, leaderAfterUncleanElectionsWereEnabled("3000"));
        assertEquals(-1, leaderAfterUncleanElectionsWereEnabled("300000"));
    }

    private static int leaderAfterUncleanElectionsWereEnabled(String intervalMs) {
        SimCluster cluster = twoBrokers("unclean.leader.election.interval.ms", intervalMs, "replica.lag.time.max.ms",
                "1000");
        SimTopic topic = new SimTopic(cluster, "orders", 1, 1, 2);
        cluster.member(2).machine().kill();
        topic.awaitIsr(1, 1);
        cluster.member(1).machine().kill();
        cluster.start(cluster.member(2));
        cluster.world.runFor(5 * SECOND);
        topic.awaitLeader(2, -1);
        IncrementalAlterConfigsRequest allow = IncrementalAlterConfigsRequest.builder().resources(List.of(
                AlterConfigsResource.builder().resourceType(ConfigResource.TOPIC).resourceName(topic.name())
                        .configs(List.of(AlterableConfig.builder().name("unclean.leader.election.enable").value("true")
                                .build()))
                        .build()))
                .build();
        assertEquals(0, cluster.call(cluster.member(2).clients(), Api.INCREMENTAL_ALTER_CONFIGS, 1, allow,
                IncrementalAlterConfigsResponse::read).responses().get(0).errorCode());
        cluster.world.runFor(10 * SECOND);
        return topic.seenBy(2).leaderId();
    }

    @Test
    void consumersAreSentToAReplicaInTheirRack() {
        assertEquals(-1, replicaForRack2(null));
        assertEquals(2, replicaForRack2("org.apache.kafka.common.replica.RackAwareReplicaSelector"));
    }

    /** The preferred replica that a leader in another rack returns to a consumer; -1 if there is none. */
    private static int replicaForRack2(String selector) {
        SimCluster cluster = withRacks(selector);
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2);
        topic.produceAll(1, 3);
        cluster.world.runFor(SECOND);
        return fetchFromOtherRack(cluster, 1, topic, 0, -1).preferredReadReplica();
    }

    /** A follower would send the consumer back to the leader. */
    @Test
    void aConsumerWhosePositionWasTruncatedIsNotSentToAFollower() {
        SimCluster cluster = withRacks("org.apache.kafka.common.replica.RackAwareReplicaSelector");
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2);
        topic.produceAll(1, 3);
        cluster.member(1).machine().kill();
        cluster.start(cluster.member(1));
        cluster.awaitReady();
        int leader = topic.awaitIsr(2, 1, 2).awaitLeaderOtherThan(2, -1);
        topic.produceAll(leader, 3);
        cluster.world.runFor(SECOND);
        assertEquals(3 - leader, fetchFromOtherRack(cluster, leader, topic, 3, 0).preferredReadReplica());
        FetchResponse.PartitionData truncated = fetchFromOtherRack(cluster, leader, topic, 4, 0);
        assertEquals(-1, truncated.preferredReadReplica());
        assertEquals(3, truncated.divergingEpoch().endOffset());
    }

    /** The leader would send the consumer back to the follower. */
    @Test
    void aFollowerWithoutRecordsServesAConsumerAtItsEnd() {
        SimCluster cluster = withRacks("org.apache.kafka.common.replica.RackAwareReplicaSelector");
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2);
        cluster.world.runFor(SECOND);
        assertEquals(0, fetchFromOtherRack(cluster, 2, topic, 0, 0).errorCode());
    }

    private static SimCluster withRacks(String selector) {
        return new SimCluster(2, SimOptions.calm(), "broker", "broker", "controller").with("broker.rack", "rack{id}")
                .with("replica.selector.class", selector).start().awaitReady();
    }

    /** The response of broker 1 or 2 to a consumer in the rack of the other one. */
    private static FetchResponse.PartitionData fetchFromOtherRack(SimCluster cluster, int broker, SimTopic topic,
            long offset, int lastFetchedEpoch) {
        FetchResponse response = cluster.call(cluster.member(broker).clients(), Api.FETCH, 13, FetchRequest.builder()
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
        assertTrue(soon < 3_000 && late > 15_000, soon + " and " + late + " ms");
    }

    /** The connections between the replicas are dead, and neither end notices it. */
    private static long inSyncAfterSilenceMs(String socketTimeoutMs) {
        SimCluster cluster = twoBrokers("replica.socket.timeout.ms", socketTimeoutMs, "replica.lag.time.max.ms",
                "100000");
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2);
        topic.produceAll(1, 3);
        cluster.world.network().silence(cluster.member(1).machine(), cluster.member(2).machine());
        long before = cluster.world.nowNanos();
        cluster.await("both have a record", () -> topic.produce(1) == ErrorCode.NONE);
        return (cluster.world.nowNanos() - before) / MILLI;
    }

    @Test
    void retriesAFailedPartitionAfterTheBackoff() {
        long soon = inSyncWithASlowLeaderMs("200");
        long late = inSyncWithASlowLeaderMs("20000");
        assertTrue(soon < 5_000 && late > 15_000, soon + " and " + late + " ms");
    }

    /** The leader gets the metadata of the new topic after the follower's first fetch. */
    private static long inSyncWithASlowLeaderMs(String backoffMs) {
        SimCluster cluster = twoBrokers("replica.fetch.backoff.ms", backoffMs, "replica.lag.time.max.ms", "100000");
        cluster.world.network().setLatency(cluster.member(3).machine(), cluster.member(1).machine(), 300 * MILLI,
                300 * MILLI);
        long before = cluster.world.nowNanos();
        SimTopic topic = new SimTopic(cluster, "orders", 2, 1, 2);
        cluster.await("both have a record", () -> topic.produce(1) == ErrorCode.NONE);
        return (cluster.world.nowNanos() - before) / MILLI;
    }

    @Test
    void anOffsetCommitTimesOut() {
        long soon = rejectedCommitMs("300");
        long late = rejectedCommitMs("9000");
        assertTrue(soon >= 300 && soon < 1_000 && late >= 9_000 && late < 10_000, soon + " and " + late + " ms");
    }

    /** Two replicas must have each committed record, and one of them receives nothing. */
    private static long rejectedCommitMs(String timeoutMs) {
        SimCluster cluster = twoBrokers("offsets.commit.timeout.ms", timeoutMs, "replica.lag.time.max.ms", "100000",
                "offsets.topic.replication.factor", "2", "offsets.topic.num.partitions", "1");
        new SimTopic(cluster, "orders", 1, 1, 2);
        int[] coordinator = new int[1];
        cluster.await("there is a coordinator", () -> {
            FindCoordinatorResponse.Coordinator found = cluster.call(cluster.member(1).clients(), Api.FIND_COORDINATOR,
                    4, FindCoordinatorRequest.builder().coordinatorKeys(List.of("group")).build(),
                    FindCoordinatorResponse::read).coordinators().get(0);
            coordinator[0] = found.nodeId();
            return found.errorCode() == 0 && commit(cluster, found.nodeId()) == 0;
        });
        cluster.world.network().partition(List.of(cluster.member(1).machine()), List.of(cluster.member(2).machine()));
        long before = cluster.world.nowNanos();
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE.code(), commit(cluster, coordinator[0]));
        return (cluster.world.nowNanos() - before) / MILLI;
    }

    private static int commit(SimCluster cluster, int coordinator) {
        return cluster.call(cluster.member(coordinator).clients(), Api.OFFSET_COMMIT, 8, OffsetCommitRequest.builder()
                .groupId("group").generationIdOrMemberEpoch(-1).memberId("").topics(List.of(
                        OffsetCommitRequest.OffsetCommitRequestTopic.builder().name("orders").partitions(List.of(
                                OffsetCommitRequest.OffsetCommitRequestPartition.builder().partitionIndex(0)
                                        .committedOffset(1).committedLeaderEpoch(-1).build()))
                                .build()))
                .build(),
                OffsetCommitResponse::read).topics().get(0).partitions().get(0).errorCode();
    }
}
