package dev.seedlog.coordinator;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Probes;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.env.UnexpectedFailures;
import dev.seedlog.group.GroupConfig;
import dev.seedlog.group.GroupCoordinatorMetrics;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.TestMetadata;
import dev.seedlog.group.machine.GroupRecordCodec;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.machine.TestBudgets;
import dev.seedlog.machine.TestScanBudget;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.replica.LoneBroker;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.replica.leader.TransactionMarker;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchResponse;
import dev.seedlog.wire.metadata.PartitionRecord;
import dev.seedlog.wire.metadata.RemoveTopicRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import java.util.List;

/** The only partition of {@code __consumer_offsets} of a broker, on a real log. The test runs the turns. */
final class LedPartition {

    static final String TOPIC = "__consumer_offsets";
    static final String GROUP = "payments";

    static final Uuid ORDERS = new Uuid(8, 8);
    static final Uuid REFUNDS = new Uuid(9, 9);

    private static final int BROKER = 1;
    private static final Uuid TOPIC_ID = new Uuid(5, 6);

    final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final MemoryDisk disk = new MemoryDisk();
    private final LogWorld world = LogWorld.on(disk).start();
    private final RecordApplier applier = new RecordApplier(SupportedFeatures.CURRENT);
    private final ReplicaManager replicas;
    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators;
    private MetadataImage image = MetadataImage.EMPTY;
    private int minInsyncReplicas = 1;
    private IntList assigned = IntList.of(BROKER);
    private IntList inSync = IntList.of(BROKER);
    private int leaderEpoch;
    private boolean rejecting;

    LedPartition() {
        this(CoordinatorLogSettings.DEFAULT);
    }

    LedPartition(CoordinatorLogSettings logs) {
        this(logs, Integer.MAX_VALUE);
    }

    LedPartition(CoordinatorLogSettings logs, long producerBytes) {
        clock.advanceMillis(1_000_000);
        replicas = LoneBroker.replicas(BROKER, world, codecs, clock, timers, () -> minInsyncReplicas, producerBytes);
        GroupConfig config = new GroupConfig(6_000, 60_000, 0, 100, 4_096, 600_000, false, 60_000);
        coordinators = new CoordinatorRuntime<>(TOPIC, () -> image,
                () -> new GroupStateMachine(config, new TestMetadata().env(new SeededRandom(3), Probes.NONE),
                        new GroupCoordinatorMetrics(clock::nanoTime, List.of("consumer")),
                        new EntrySizes(TestBudgets.unlimited(clock)), new TestScanBudget()),
                new GroupRecordCodec(),
                new CoordinatorShard(new ShardEnv(clock, timers, null, null, null, null, id -> rejecting, Probes.NONE),
                        codecs, new TestScanBudget(),
                        UnexpectedFailures.forbidden()),
                logs);
        replicas.listen(coordinators);
    }

    /** Adds another replica that is not in sync, and requires two. */
    LedPartition withoutItsOtherReplica() {
        minInsyncReplicas = 2;
        assigned = IntList.of(BROKER, BROKER + 1);
        return this;
    }

    /** Adds another replica, in sync or not. It never fetches, so nothing is committed while it is in the ISR. */
    LedPartition withFollower(boolean isInSync) {
        assigned = IntList.of(BROKER, BROKER + 1);
        inSync = isInSync ? assigned : IntList.of(BROKER);
        return this;
    }

    /** Rejects all commands, as with a full queue, or accepts them again. */
    LedPartition reject(boolean all) {
        rejecting = all;
        return this;
    }

    CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators() {
        return coordinators;
    }

    /** Makes this broker the leader in the next epoch. Nothing is loaded yet. */
    LedPartition lead() {
        leaderEpoch++;
        if (image.topics().topic(TOPIC) == null) {
            create(TOPIC, TOPIC_ID).create("orders", ORDERS).create("refunds", REFUNDS);
        }
        return follow(PartitionRecord.builder().topicId(TOPIC_ID).partitionId(0).replicas(assigned)
                .isr(inSync).leader(BROKER).leaderEpoch(leaderEpoch).partitionEpoch(leaderEpoch).build());
    }

    /** Makes another broker the leader in the next epoch. */
    LedPartition resign() {
        leaderEpoch++;
        return follow(PartitionRecord.builder().topicId(TOPIC_ID).partitionId(0)
                .replicas(IntList.of(BROKER, BROKER + 1)).isr(IntList.of(BROKER, BROKER + 1)).leader(BROKER + 1)
                .leaderEpoch(leaderEpoch).partitionEpoch(leaderEpoch).build());
    }

    LedPartition create(String topic, Uuid id) {
        return follow(TopicRecord.builder().name(topic).topicId(id).build());
    }

    LedPartition delete(Uuid id) {
        return follow(RemoveTopicRecord.builder().topicId(id).build());
    }

    LedPartition deleteTopic() {
        return delete(TOPIC_ID);
    }

    private LedPartition follow(WireMessage... records) {
        MetadataDelta delta = new MetadataDelta(image, applier);
        for (WireMessage record : records) {
            delta.apply(MetadataRecord.of(record), 1);
        }
        image = delta.after();
        replicas.apply(image, delta);
        coordinators.onMetadata(delta);
        return this;
    }

    /** Runs enough turns to load the partition. */
    LedPartition turns() {
        for (int i = 0; i < 5; i++) {
            turn();
        }
        return this;
    }

    void turn() {
        clock.advanceMillis(1);
        timers.expire();
        endTurn();
    }

    void endTurn() {
        replicas.endTurn();
    }

    /** Appends a batch of an earlier coordinator. */
    void append(BufferSlice batch) {
        replicas.find(TOPIC, 0).leader().appendInternal(BufferSlice.of(batch.toByteArray()));
        endTurn();
    }

    PartitionLeader leader() {
        return replicas.find(TOPIC, 0).leader();
    }

    /** The number of producers that the log remembers. */
    int producers() {
        return replicas.find(TOPIC, 0).leader().log().producers().size();
    }

    /** Flips a bit of the first batch's length, or flips it back. */
    LedPartition flipBit() {
        String path = LogWorld.PATH + "/" + TOPIC + "-0/00000000000000000000.log";
        byte[] content = disk.all(LogWorld.PATH).get(path);
        content[8] ^= 2;
        disk.put(path, content);
        return this;
    }

    LedPartition passSeconds(int seconds) {
        clock.advanceMillis(1_000L * seconds);
        return this;
    }

    RecordingReply<OffsetCommitResponse> commit(String topic, long offset) {
        OffsetCommitRequest request = commitRequest(topic, offset);
        RecordingReply<OffsetCommitResponse> reply = new RecordingReply<>();
        coordinators.submit(GROUP, groups -> groups.commit(request, (short) 9), reply);
        return reply;
    }

    /** Commits an offset in a transaction of a verified producer. */
    RecordingReply<OffsetCommitResponse> commitInTransaction(ProducerIdAndEpoch producer, String topic, long offset) {
        OffsetCommitRequest request = commitRequest(topic, offset);
        RecordingReply<OffsetCommitResponse> reply = new RecordingReply<>();
        coordinators.submitInTransaction(GROUP, producer, groups -> groups.commitInTransaction(request, producer),
                reply);
        endTurn();
        return reply;
    }

    private OffsetCommitRequest commitRequest(String topic, long offset) {
        return OffsetCommitRequest.builder().groupId(GROUP).topics(List.of(
                OffsetCommitRequest.OffsetCommitRequestTopic.builder().name(topic).topicId(id(topic))
                        .partitions(List.of(OffsetCommitRequest.OffsetCommitRequestPartition.builder()
                                .partitionIndex(0).committedOffset(offset).build()))
                        .build()))
                .build();
    }

    /** Writes a marker, as the transaction coordinator does. */
    RecordingReply<ErrorCode> end(ProducerIdAndEpoch producer, boolean commit) {
        RecordingReply<ErrorCode> reply = new RecordingReply<>();
        coordinators.endTransaction(0, new TransactionMarker(producer.id(), (short) (producer.epoch() + 1), commit, 0,
                2), reply);
        return reply;
    }

    /** Whether no open transaction has an offset of the topic. */
    boolean isStable(String topic) {
        return fetching(topic, true).response().topics().get(0).partitions().get(0)
                .errorCode() != ErrorCode.UNSTABLE_OFFSET_COMMIT.code();
    }

    RecordingReply<OffsetFetchResponse.OffsetFetchResponseGroup> fetching(String topic) {
        return fetching(topic, false);
    }

    private RecordingReply<OffsetFetchResponse.OffsetFetchResponseGroup> fetching(String topic, boolean requireStable) {
        var request = OffsetFetchRequest.OffsetFetchRequestGroup.builder().groupId(GROUP).topics(List.of(
                OffsetFetchRequest.OffsetFetchRequestTopics.builder().name(topic).topicId(id(topic))
                        .partitionIndexes(List.of(0)).build()))
                .build();
        RecordingReply<OffsetFetchResponse.OffsetFetchResponseGroup> reply = new RecordingReply<>();
        coordinators.submit(GROUP, groups -> groups.fetch(request, requireStable), reply);
        endTurn();
        return reply;
    }

    private Uuid id(String topic) {
        TopicImage known = image.topics().topic(topic);
        return known == null ? Uuid.ZERO : known.id();
    }

    long committed(String topic) {
        return fetching(topic).response().topics().get(0).partitions().get(0).committedOffset();
    }
}
