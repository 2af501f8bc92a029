package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.Compression;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatResponse;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchResponse;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The effects of the settings for groups and their offsets. */
class GroupSettingsTest extends SingleNodeTest {

    private static final String OFFSETS = "__consumer_offsets";
    private static final String GROUP = "payments";
    /** Up to this version, the first member joins only once. */
    private static final int JOIN_VERSION = 3;

    @BeforeEach
    void createTopic() {
        createTopic("t", 1);
    }

    private int findCoordinator() {
        return client.call(Api.FIND_COORDINATOR, 4, FindCoordinatorRequest.builder().keyType((byte) 0)
                .coordinatorKeys(List.of(GROUP)).build(), FindCoordinatorResponse::read).coordinators().get(0)
                .errorCode();
    }

    private void awaitCoordinator() {
        while (findCoordinator() != 0 || offsets().errorCode() != 0) {
            cluster.runFor(Duration.ofMillis(10));
        }
    }

    private static JoinGroupRequest joining(int sessionTimeoutMs) {
        return JoinGroupRequest.builder().groupId(GROUP).sessionTimeoutMs(sessionTimeoutMs).rebalanceTimeoutMs(60_000)
                .memberId("").protocolType("consumer").protocols(List.of(
                        JoinGroupRequest.JoinGroupRequestProtocol.builder().name("range").metadata(BufferSlice.EMPTY)
                                .build()))
                .build();
    }

    private int join(int sessionTimeoutMs) {
        return client.call(Api.JOIN_GROUP, JOIN_VERSION, joining(sessionTimeoutMs), JoinGroupResponse::read)
                .errorCode();
    }

    private int commit(long offset, String metadata) {
        return client.call(Api.OFFSET_COMMIT, 8, OffsetCommitRequest.builder().groupId(GROUP)
                .generationIdOrMemberEpoch(-1).memberId("").topics(List.of(
                        OffsetCommitRequest.OffsetCommitRequestTopic.builder().name("t").partitions(List.of(
                                OffsetCommitRequest.OffsetCommitRequestPartition.builder().partitionIndex(0)
                                        .committedOffset(offset).committedLeaderEpoch(-1).committedMetadata(metadata)
                                        .build()))
                                .build()))
                .build(), OffsetCommitResponse::read)
                .topics().get(0).partitions().get(0).errorCode();
    }

    private long committed() {
        return offsets().topics().get(0).partitions().get(0).committedOffset();
    }

    private OffsetFetchResponse.OffsetFetchResponseGroup offsets() {
        return client.call(Api.OFFSET_FETCH, 8, OffsetFetchRequest.builder().groups(List.of(
                OffsetFetchRequest.OffsetFetchRequestGroup.builder().groupId(GROUP).topics(List.of(
                        OffsetFetchRequest.OffsetFetchRequestTopics.builder().name("t").partitionIndexes(List.of(0))
                                .build()))
                        .build()))
                .build(), OffsetFetchResponse::read)
                .groups().get(0);
    }

    private MetadataResponse.MetadataResponseTopic offsetsTopic() {
        return client.call(Api.METADATA, 12, MetadataRequest.builder().topics(List.of(
                MetadataRequest.MetadataRequestTopic.builder().name(OFFSETS).build())).build(), MetadataResponse::read)
                .topics().get(0);
    }

    private int joinConsumerGroup(String memberId) {
        return client.call(Api.CONSUMER_GROUP_HEARTBEAT, 1, ConsumerGroupHeartbeatRequest.builder().groupId(GROUP)
                .memberId(memberId).rebalanceTimeoutMs(10_000).subscribedTopicNames(List.of("t"))
                .topicPartitions(List.of()).build(), ConsumerGroupHeartbeatResponse::read).errorCode();
    }

    @Test
    void theConsumerProtocolCanBeSwitchedOff() {
        restartWith("group.coordinator.rebalance.protocols", "classic");
        awaitCoordinator();
        assertEquals(ErrorCode.UNSUPPORTED_VERSION.code(), joinConsumerGroup("a"));
    }

    @Test
    void countsConsumerGroupsInEachState() {
        String bean = "kafka.server:type=group-coordinator-metrics";
        awaitCoordinator();
        assertEquals(0, joinConsumerGroup("a"));
        assertEquals(1, node.metrics().get(bean + ",protocol=consumer.group-count"));
        assertEquals(1, node.metrics().get(bean + ",state=Stable.consumer-group-count"));
        joinConsumerGroup("b");
        assertEquals(1, node.metrics().get(bean + ",state=Assigning.consumer-group-count"));
        cluster.runFor(Duration.ofSeconds(1));
        joinConsumerGroup("b");
        assertEquals(1, node.metrics().get(bean + ",state=Reconciling.consumer-group-count"));
        assertEquals(2, node.metrics().get(bean + ".consumer-group-rebalance-count"));
        cluster.runFor(Duration.ofSeconds(46));
        assertEquals(1, node.metrics().get(bean + ",state=Empty.consumer-group-count"));
    }

    @Test
    void limitsSessionTimeouts() {
        restartWith("group.min.session.timeout.ms", "10000", "group.max.session.timeout.ms", "20000");
        awaitCoordinator();
        assertEquals(ErrorCode.INVALID_SESSION_TIMEOUT.code(), join(9_999));
        assertEquals(ErrorCode.INVALID_SESSION_TIMEOUT.code(), join(20_001));
        assertEquals(0, join(10_000));
    }

    @Test
    void limitsTheMembersOfAGroup() {
        restartWith("group.max.size", "1");
        awaitCoordinator();
        assertEquals(0, join(10_000));
        assertEquals(ErrorCode.GROUP_MAX_SIZE_REACHED.code(), join(10_000));
    }

    @Test
    void anEmptyGroupWaitsForMoreMembers() {
        restartWith("group.initial.rebalance.delay.ms", "5000");
        awaitCoordinator();
        client.send(Api.JOIN_GROUP, JOIN_VERSION, joining(10_000));
        cluster.runFor(Duration.ofMillis(4_900));
        assertTrue(!client.hasResponse());
        cluster.runFor(Duration.ofMillis(200));
        assertTrue(client.hasResponse());
    }

    @Test
    void countsGroupsInEachRebalanceState() {
        String groups = "kafka.coordinator.group:type=GroupMetadataManager,name=NumGroups";
        restartWith("group.initial.rebalance.delay.ms", "5000");
        awaitCoordinator();
        client.send(Api.JOIN_GROUP, JOIN_VERSION, joining(10_000));
        cluster.runFor(Duration.ofMillis(4_900));
        assertEquals(1, node.metrics().get(groups + "PreparingRebalance"));
        JoinGroupResponse joined = client.receive(Api.JOIN_GROUP, JOIN_VERSION, JoinGroupResponse::read);
        assertEquals(0, node.metrics().get(groups + "PreparingRebalance"));
        assertEquals(1, node.metrics().get(groups + "CompletingRebalance"));
        assertEquals(0, node.metrics().get(groups + "Stable"));
        assertEquals(0, client.call(Api.SYNC_GROUP, 3, SyncGroupRequest.builder().groupId(GROUP)
                .memberId(joined.memberId()).generationId(joined.generationId()).build(), SyncGroupResponse::read)
                .errorCode());
        assertEquals(0, node.metrics().get(groups + "CompletingRebalance"));
        assertEquals(1, node.metrics().get(groups + "Stable"));
        assertEquals(1,
                node.metrics().get("kafka.server:type=group-coordinator-metrics.group-completed-rebalance-count"));
        assertEquals(1, node.metrics().get("kafka.server:type=group-coordinator-metrics,protocol=classic.group-count"));
    }

    @Test
    void limitsTheMetadataOfACommit() {
        restartWith("offset.metadata.max.bytes", "3");
        awaitCoordinator();
        assertEquals(0, commit(1, "abc"));
        assertEquals(ErrorCode.OFFSET_METADATA_TOO_LARGE.code(), commit(1, "abcd"));
    }

    @Test
    void offsetsOfAGroupWithoutMembersExpire() {
        restartWith("offsets.retention.minutes", "2", "offsets.retention.check.interval.ms", "1000");
        awaitCoordinator();
        assertEquals(0, commit(7, ""));
        cluster.runFor(Duration.ofSeconds(115));
        assertEquals(7, committed());
        cluster.runFor(Duration.ofSeconds(7));
        assertEquals(-1, committed(), "expired offsets are removed within a second");
    }

    @Test
    void checksOffsetRetentionPeriodically() {
        restartWith("offsets.retention.minutes", "1", "offsets.retention.check.interval.ms", "200000");
        awaitCoordinator();
        assertEquals(0, commit(7, ""));
        cluster.runFor(Duration.ofSeconds(150));
        assertEquals(7, committed());
        cluster.runFor(Duration.ofSeconds(60));
        assertEquals(-1, committed());
    }

    @Test
    void createsTheOffsetsTopicAsConfigured() {
        restartWith("offsets.topic.num.partitions", "7", "offsets.topic.segment.bytes", "1048576");
        awaitCoordinator();
        assertEquals(7, offsetsTopic().partitions().size());
        assertEquals("1048576", describe(OFFSETS, "segment.bytes"));
    }

    @Test
    void theOffsetsTopicHasTheConfiguredReplicationFactor() {
        restartWith("offsets.topic.replication.factor", "2");
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE.code(), findCoordinator(), "there is one broker");
        restartWith("offsets.topic.replication.factor", "1");
        awaitCoordinator();
        assertEquals(1, offsetsTopic().partitions().get(0).replicaNodes().size());
    }

    @Test
    void compressesCoordinatorRecords() {
        restartWith("offsets.topic.num.partitions", "1");
        Set<Compression> written = EnumSet.noneOf(Compression.class);
        for (Compression codec : Compression.values()) {
            restartWith("offsets.topic.compression.codec", String.valueOf(codec.id()));
            awaitCoordinator();
            assertEquals(0, commit(codec.id(), ""));
            written.add(codec);
            assertEquals(written, compressions());
        }
        restartWith("offsets.load.buffer.size", "1");
        awaitCoordinator();
        assertEquals(Compression.ZSTD.id(), committed(), "one batch a read loads all as well");
    }

    private Set<Compression> compressions() {
        Set<Compression> found = EnumSet.noneOf(Compression.class);
        FetchResponse.PartitionData data = DataPath.fetch(client, OFFSETS, 0, 0);
        BufferSlice bytes = ((Payload.Bytes) data.records()).slice();
        BatchCursor cursor = new BatchCursor().wrap(bytes.buffer(), bytes.offset(), bytes.lengthBytes());
        while (cursor.next() == BatchCursor.Step.BATCH) {
            found.add(cursor.batch().compression());
        }
        return found;
    }
}
