package dev.seedlog.sim.share;

import static dev.seedlog.share.AcknowledgeType.ACCEPT;
import static dev.seedlog.share.AcknowledgeType.REJECT;
import static dev.seedlog.share.AcknowledgeType.RELEASE;
import static dev.seedlog.sim.share.Worker.batch;
import static dev.seedlog.wire.ErrorCode.COORDINATOR_NOT_AVAILABLE;
import static dev.seedlog.wire.ErrorCode.FENCED_LEADER_EPOCH;
import static dev.seedlog.wire.ErrorCode.FENCED_STATE_EPOCH;
import static dev.seedlog.wire.ErrorCode.INVALID_REQUEST;
import static dev.seedlog.wire.ErrorCode.NONE;
import static dev.seedlog.wire.ErrorCode.NON_EMPTY_GROUP;
import static dev.seedlog.wire.ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.share.ShareState;
import dev.seedlog.share.StateApi;
import dev.seedlog.share.StateApis;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterShareGroupOffsetsRequest;
import dev.seedlog.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import dev.seedlog.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import dev.seedlog.wire.message.AlterShareGroupOffsetsResponse;
import dev.seedlog.wire.message.DeleteGroupsRequest;
import dev.seedlog.wire.message.DeleteGroupsResponse;
import dev.seedlog.wire.message.DeleteShareGroupOffsetsRequest;
import dev.seedlog.wire.message.DeleteShareGroupOffsetsResponse;
import dev.seedlog.wire.message.ShareGroupHeartbeatRequest;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The share coordinator and its topic, and the offsets of a group as an operator changes them. */
class ShareCoordinatorTest {

    private static final String METRIC = "kafka.server:type=share-coordinator-metrics";
    private static final TopicPartition STATE = new TopicPartition(WorkQueue.STATE_TOPIC, 0);

    @AutoClose
    private WorkQueue q;

    @Test
    void theGroupContinuesAfterItsLeaderAndItsCoordinatorAreKilled() {
        q = WorkQueue.cluster(3).create(1).startAt(0).produce(6);
        Worker a = q.worker("a");
        assertEquals("0-5", a.fetch());
        assertEquals(NONE, a.acknowledge(batch(0, 1, ACCEPT), batch(3, 3, REJECT), batch(4, 4, RELEASE)));

        q.shareCoordinator().kill().start().awaitServing();
        q.cluster.awaitIsr(WorkQueue.STATE_TOPIC, 0, List.of(1, 2, 3));
        q.cluster.awaitIsr(WorkQueue.TOPIC, 0, List.of(1, 2, 3));
        q.cluster.awaitLeaderOtherThan(WorkQueue.TOPIC, 0, q.leader().kill().id());
        Worker b = q.pass(1_000).worker("b").with(request -> request.maxWaitMs(30_000));
        assertEquals("2 4#2 5", b.fetch());
        assertEquals(NONE, b.acknowledge(batch(2, 2, ACCEPT), batch(4, 5, ACCEPT)));
        assertEquals(List.of("6 lag 0"), q.offsets());
    }

    @Test
    void theLogIsPrunedBelowTheSnapshotsAlsoOfIdlePartitions() {
        q = WorkQueue.cluster(1, "share.coordinator.snapshot.update.records.per.snapshot", "3",
                "share.coordinator.state.topic.prune.interval.ms", "1000",
                "share.coordinator.cold.partition.snapshot.interval.ms", "20000",
                "share.coordinator.load.buffer.size", "1").create(2).startAt(0).produce(20);
        q.cluster.allowDeleteRecords(WorkQueue.STATE_TOPIC);
        Worker a = q.worker("a");
        assertEquals("0:0-19", a.fetch());
        IntStream.range(1, 20).forEach(offset -> assertEquals(NONE, a.accept(offset, offset)));
        assertEquals(19, q.leader().metric(METRIC + ".write-total"));
        assertTrue(
                q.leader().metric(METRIC + ".write-latency-max") >= q.leader().metric(METRIC + ".write-latency-avg"));
        q.pass(3_000);
        assertTrue(stateOffset(RecordCalls.EARLIEST) <= 1, "the idle partition still needs its first snapshot");

        q.pass(45_000);
        assertEquals(2, stateOffset(RecordCalls.LATEST) - stateOffset(RecordCalls.EARLIEST), 3);
        assertEquals(stateOffset(RecordCalls.EARLIEST),
                q.leader().metric(METRIC + ",topic=" + WorkQueue.STATE_TOPIC + ",partition=0.last-pruned-offset"));
        q.leader().kill().start().awaitServing();
        q.awaitOffsets("0 lag 1", "0 lag 0");
        assertEquals("0:0#2", q.worker("b").fetch());
    }

    /** Seed 770297: several pruning rounds wait for the same commit. The oracle must accept the deletion. */
    @Test
    void theLogMayBePrunedInTheTurnThatCommitsASnapshot() {
        q = WorkQueue.cluster(3, "share.coordinator.state.topic.prune.interval.ms", "100",
                "share.coordinator.write.timeout.ms", "1000", "seedlog.fsync.acks", "true").create(1).startAt(0);
        var follower = q.cluster.followersOf(WorkQueue.STATE_TOPIC, 0).get(0);
        long snapshotOffset = stateOffset(RecordCalls.LATEST);
        follower.pause();
        q.call(StateApis.INITIALIZE, new ShareState(9, ShareState.UNSET, 0, 0, List.of()));
        follower.resume();

        q.pass(1_000);
        assertEquals(snapshotOffset, stateOffset(RecordCalls.EARLIEST));
    }

    private long stateOffset(long timestamp) {
        return q.cluster.call(RecordCalls.offset(STATE, timestamp)).value();
    }

    @Test
    void theTopicIsCreatedWithItsSettings() {
        q = WorkQueue.cluster(3, "share.coordinator.state.topic.num.partitions", "7",
                "share.coordinator.state.topic.replication.factor", "2", "share.coordinator.state.topic.min.isr", "1",
                "share.coordinator.state.topic.segment.bytes", "2000000", "log.retention.bytes", "5").create(1)
                .startAt(0);

        TopicImage topic = q.cluster.metadata().topics().topic(WorkQueue.STATE_TOPIC);
        assertEquals(List.of(7, 2), List.of(topic.partitionCount(), topic.partition(0).replicas().size()));
        assertEquals(Map.of("cleanup.policy", "delete", "compression.type", "producer", "min.insync.replicas", "1",
                "retention.ms", "-1", "retention.bytes", "-1", "segment.bytes", "2000000"),
                q.cluster.metadata().configs().of(new ConfigResource(ConfigResource.TOPIC, WorkQueue.STATE_TOPIC)));
    }

    @Test
    void recordsAreCompressedWithTheirCodec() {
        q = WorkQueue.simple("share.coordinator.state.topic.compression.codec", "1");

        assertEquals(Compression.GZIP, q.read(WorkQueue.STATE_TOPIC, reader -> reader.batch().compression()).get(0));
    }

    @Test
    void aWriteThatIsNotReplicatedTimesOut() {
        q = WorkQueue.cluster(3, "share.coordinator.write.timeout.ms", "700").create(1).startAt(0);
        q.cluster.followersOf(WorkQueue.STATE_TOPIC, 0).get(0).pause();
        long beganNanos = q.cluster.nowNanos();

        assertEquals(COORDINATOR_NOT_AVAILABLE, q.call(StateApis.READ, ShareState.ofLeader(0)).rejection().error());
        assertEquals(700, Nanos.toMillis(q.cluster.nowNanos() - beganNanos), 100);
    }

    @Test
    void staleWritersAndLateInitializationsChangeNothing() {
        q = WorkQueue.simple();
        int epoch = q.call(StateApis.READ, ShareState.ofLeader(3)).state().stateEpoch();
        assertNull(q.call(StateApis.WRITE, new ShareState(epoch, 3, 5, 0, List.of())).rejection());

        assertEquals(FENCED_LEADER_EPOCH, errorOf(StateApis.READ, ShareState.ofLeader(2)));
        assertEquals(FENCED_LEADER_EPOCH, errorOf(StateApis.WRITE, new ShareState(epoch, 2, 9, 0, List.of())));
        assertEquals(FENCED_STATE_EPOCH, errorOf(StateApis.WRITE, new ShareState(epoch - 1, 3, 9, 0, List.of())));
        assertEquals(FENCED_STATE_EPOCH, errorOf(StateApis.INITIALIZE, ShareState.initial(epoch - 1, -1)));
        assertEquals(NONE, errorOf(StateApis.INITIALIZE, ShareState.initial(epoch, -1)));
        assertEquals(List.of("5 lag 0"), q.offsets());

        assertEquals(NONE, q.deleteGroup());
        assertEquals(INVALID_REQUEST, errorOf(StateApis.WRITE, new ShareState(epoch, 3, 9, 0, List.of())));
        q.startAt(0);
        assertEquals(FENCED_STATE_EPOCH, errorOf(StateApis.WRITE, new ShareState(epoch, 3, 9, 0, List.of())),
                "a new group of the same name has the same epoch");
    }

    @Test
    void aNewGroupOfTheSameNameGetsTheRecordsThatTheOldOneHasAccepted() {
        q = WorkQueue.simple().produce(4);
        Worker idle = q.worker("idle");
        assertEquals("0-3", idle.fetch());
        assertEquals(NONE, idle.acknowledge(batch(0, 0, RELEASE), batch(1, 3, ACCEPT)));

        assertEquals(NONE, q.deleteGroup());
        assertEquals("0-3", q.startAt(0).worker("b").fetch());
    }

    @Test
    void aGroupContinuesAfterAResetWhenTheStateTopicWasDeleted() {
        q = WorkQueue.simple().produce(4);
        Worker a = q.worker("a").with(request -> request.maxWaitMs(20_000));
        assertEquals("0-3", a.fetch());

        assertEquals(NONE, q.cluster.call(TopicCalls.delete(WorkQueue.STATE_TOPIC)).error());
        q.pass(1_000);
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, a.accept(0, 1));
        assertEquals("UNKNOWN_SERVER_ERROR", a.fetch());
        q.startAt(2);
        assertEquals("2-3", a.fetch());
    }

    @Test
    void aRunningGroupRecoversWhenTheStateTopicWasDeleted() {
        q = WorkQueue.simple().configure("share.auto.offset.reset", "earliest").produce(4);
        q.join("a", 1);
        Worker a = q.worker("a").with(request -> request.maxWaitMs(20_000));
        for (int deletion = 0; deletion < 2; deletion++) {
            assertEquals("0-3", a.fetch());
            assertEquals(NONE, q.cluster.call(TopicCalls.delete(WorkQueue.STATE_TOPIC)).error());
            q.pass(1_000);
            // This write creates the topic again before the group's next heartbeat.
            assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, a.accept(0, 1));
            q.heartbeat("a", 0);
            q.pass(1_000);
        }
        assertEquals("0-3", a.fetch());
    }

    @Test
    void aRestartedGroupCoordinatorRecreatesOnlyMissingState() {
        q = WorkQueue.simple().configure("share.auto.offset.reset", "latest").produce(4).startAt(2);
        q.leader().restart();
        q.join("a", 1);
        assertEquals(List.of("2 lag 2"), q.pass(3_000).offsets());

        assertEquals(NONE, q.cluster.call(TopicCalls.delete(WorkQueue.STATE_TOPIC)).error());
        q.leader().restart();
        q.join("a", 1);
        assertEquals("0-3", q.pass(3_000).worker("a").fetch());
    }

    private ErrorCode errorOf(StateApi<?, ?> api, ShareState sent) {
        return ErrorCode.forCode(Rejection.codeOf(q.call(api, sent).rejection()));
    }

    @Test
    void offsetsChangeOnlyWhileTheGroupIsEmpty() {
        q = WorkQueue.simple().produce(3);
        q.join("a", 1);
        assertEquals(NON_EMPTY_GROUP.code(), q.tryStartAt(2).errorCode());
        assertEquals(NON_EMPTY_GROUP.code(), deleteOffsets().errorCode());
        assertEquals(NON_EMPTY_GROUP, q.deleteGroup());
        assertEquals(1,
                q.leader().metric("kafka.server:type=group-coordinator-metrics,state=Stable.share-group-count"));

        q.heartbeat("a", -1);
        assertEquals(List.of("2 lag 1"), q.startAt(2).offsets());
        assertEquals(4, q.leader().metric("kafka.server:type=group-coordinator-metrics.share-group-rebalance-count"));
        assertEquals(0, deleteOffsets().responses().get(0).errorCode());
        assertEquals(List.of(), q.offsets());
        assertEquals(UNKNOWN_TOPIC_OR_PARTITION.code(), deleteOffsets().responses().get(0).errorCode());
        assertEquals(INVALID_REQUEST, errorOf(StateApis.READ, ShareState.ofLeader(0)));
    }

    /** Seed 9310363: the response was NON_EMPTY_GROUP, although the offsets were gone. */
    @Test
    void aDeletionSucceedsIfAMemberJoinsAfterItHasBegun() {
        q = WorkQueue.simple("seedlog.fsync.acks", "true").produce(3).startAt(2);
        SimulatedNode node = q.leader().stickDisk();
        try (WireClient admin = q.cluster.connect(node.address());
                WireClient member = q.cluster.connect(node.address())) {
            admin.send(Api.DELETE_GROUPS, 2,
                    DeleteGroupsRequest.builder().groupsNames(List.of(WorkQueue.GROUP)).build());
            q.pass(100);
            member.send(Api.SHARE_GROUP_HEARTBEAT, 1, ShareGroupHeartbeatRequest.builder().groupId(WorkQueue.GROUP)
                    .memberId("late").subscribedTopicNames(List.of(WorkQueue.TOPIC)).build());
            q.pass(100);
            node.unstickDisk();

            assertEquals(0,
                    admin.receive(Api.DELETE_GROUPS, 2, DeleteGroupsResponse::read).results().get(0).errorCode());
            assertEquals(List.of(), q.offsets());
        }
    }

    /** Seed 466760106922. */
    @Test
    void aDeletionIsNotRetriedAfterTheNextChangeHasBegun() {
        beginDeletionWithoutShareCoordinator();

        q.cluster.node(3).start();
        q.startAt(2);

        assertEquals(List.of("2 lag 1"), q.pass(5_000).offsets());
    }

    @Test
    void aFormerGroupCoordinatorDoesNotRetryADeletion() {
        beginDeletionWithoutShareCoordinator();

        reassign(InternalTopics.CONSUMER_OFFSETS, 2);
        q.cluster.node(3).start().awaitServing();

        assertEquals(1, q.pass(5_000).call(StateApis.SUMMARY, ShareState.NONE).state().startOffset());
    }

    /** Leaves broker 1, the group coordinator, retrying a deletion while broker 3, the share coordinator, is down. */
    private void beginDeletionWithoutShareCoordinator() {
        q = WorkQueue.cluster(3, "group.share.initialize.retry.interval.ms", "1000",
                "offsets.topic.replication.factor", "1").create(1).produce(3).startAt(1);
        reassign(InternalTopics.CONSUMER_OFFSETS, 1);
        reassign(WorkQueue.STATE_TOPIC, 3);
        q.pass(1_000).shareCoordinator().stop();
        q.cluster.node(1).connect().send(Api.DELETE_GROUPS, 2,
                DeleteGroupsRequest.builder().groupsNames(List.of(WorkQueue.GROUP)).build());
        q.pass(2_000);
    }

    private void reassign(String topic, int brokerId) {
        q.cluster.call(PlacementCalls.reassign(new TopicPartition(topic, 0), List.of(brokerId)));
        q.cluster.awaitLeader(topic, 0, brokerId);
    }

    /** A share group never expires, and would keep its id from the other types of groups. */
    @Test
    void offsetsOfUnknownTopicsCreateNoGroup() {
        q = WorkQueue.cluster(1).create(1);
        var topic = AlterShareGroupOffsetsRequestTopic.builder().topicName("unknown")
                .partitions(List.of(AlterShareGroupOffsetsRequestPartition.builder().build())).build();
        AlterShareGroupOffsetsResponse response = q.ask(Api.ALTER_SHARE_GROUP_OFFSETS,
                AlterShareGroupOffsetsRequest.builder().groupId(WorkQueue.GROUP).topics(List.of(topic)).build(),
                AlterShareGroupOffsetsResponse::read, AlterShareGroupOffsetsResponse::errorCode);

        assertEquals(UNKNOWN_TOPIC_OR_PARTITION.code(), response.responses().get(0).partitions().get(0).errorCode());
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, q.deleteGroup());
    }

    private DeleteShareGroupOffsetsResponse deleteOffsets() {
        var topic =
                DeleteShareGroupOffsetsRequest.DeleteShareGroupOffsetsRequestTopic.builder().topicName(WorkQueue.TOPIC);
        return q.ask(Api.DELETE_SHARE_GROUP_OFFSETS,
                DeleteShareGroupOffsetsRequest.builder().groupId(WorkQueue.GROUP).topics(List.of(topic.build()))
                        .build(),
                DeleteShareGroupOffsetsResponse::read, DeleteShareGroupOffsetsResponse::errorCode);
    }

    @Test
    void theStatesOfADeletedTopicAreDeletedAndFreeTheBudget() {
        q = WorkQueue.cluster(1, "seedlog.share.state.max.bytes", "20000").create(100);
        assertTrue(q.tryStartAt(0).responses().get(0).partitions().stream()
                .anyMatch(each -> each.errorCode() == ErrorCode.POLICY_VIOLATION.code()));

        q.cluster.call(TopicCalls.delete(WorkQueue.TOPIC));
        q.pass(1_000).create(20).startAt(0);
        assertEquals(20, q.offsets().size());
    }

    @Test
    void aCorruptRecordOfTheStateRepeatsDeliveriesAndSkipsNone() {
        q = WorkQueue.simple("seedlog.internal.topics.writable", "true").produce(4);
        Worker a = q.worker("a");
        assertEquals("0-3", a.fetch());
        assertEquals(NONE, a.accept(0, 1));
        BufferSlice key = q.read(WorkQueue.STATE_TOPIC, reader -> BufferSlice.of(reader.key().toByteArray())).get(0);
        BatchBuilder corrupt = new BatchBuilder(new Codecs(CodecInstances.pureJava())).begin(0, Compression.NONE);
        corrupt.append(0, key, BufferSlice.of(new byte[] {0, 0, 7}));
        q.send(STATE, corrupt.build(), null);

        q.leader().kill().start().awaitServing();
        assertEquals("2-3", q.worker("b").with(request -> request.maxWaitMs(30_000)).fetch());
    }
}
