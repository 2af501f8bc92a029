package dev.seedlog.group;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.env.UnexpectedFailures;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Event;
import dev.seedlog.group.classic.ClassicGroups;
import dev.seedlog.group.consumer.ConsumerGroups;
import dev.seedlog.group.machine.GroupRecordCodec;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.group.streams.StreamsGroups;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.machine.MemoryLog;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.machine.StateMachineErrors;
import dev.seedlog.machine.StateMachineRunner;
import dev.seedlog.machine.StateMachineStatus;
import dev.seedlog.machine.StateReclaimer;
import dev.seedlog.machine.StateScan;
import dev.seedlog.machine.TestBudgets;
import dev.seedlog.machine.TestScanBudget;
import dev.seedlog.machine.UserBudget;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.message.ConsumerGroupDescribeResponse;
import dev.seedlog.wire.message.ConsumerProtocolSubscription;
import dev.seedlog.wire.message.DescribeGroupsResponse;
import dev.seedlog.wire.message.ListGroupsResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchResponse;
import dev.seedlog.wire.message.StreamsGroupDescribeResponse;
import dev.seedlog.wire.metadata.TopicRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.ExpandableArrayBuffer;

/** A coordinator with its clock and its log in memory. Appends are committed immediately, unless a test delays them. */
final class GroupScenario {

    static final String GROUP = "payments";
    static final int SESSION_MS = 10_000;
    static final int REBALANCE_MS = 60_000;
    static final int DELAY_MS = 3_000;
    static final int COMMIT_TIMEOUT_MS = 5_000;
    static final long RETENTION_MS = 600_000;
    static final long RETENTION_CHECK_MS = 60_000;

    private static final long STEP_MS = 50;
    private static final GroupRecordCodec CODEC = new GroupRecordCodec();

    /** The logged reason of the last classic rebalance. */
    String rebalanceReason = "";
    /** The groups that have lost offsets to the budget, in the order of their log lines. */
    final List<String> reclaimed = new ArrayList<>();
    private final Probes probes = new Probes() {
        @Override
        public void hit(String id) {
            // Only the simulator counts rare paths.
        }

        @Override
        public void happened(Event event) {
            if (event instanceof CoordinatorEvent.Rebalanced rebalanced) {
                rebalanceReason = rebalanced.reason();
            } else if (event instanceof CoordinatorEvent.OffsetsReclaimed deleted) {
                reclaimed.add(deleted.subject().name());
            }
        }
    };
    final TestScanBudget scans = new TestScanBudget();
    final FakeClock clock = new FakeClock();
    final MemoryLog<GroupRecord> log = new MemoryLog<>();
    final TestMetadata metadata = new TestMetadata();
    private final TimerQueue timers = new TimerQueue(clock);
    private final SeededRandom random = new SeededRandom(7);
    final GroupCoordinatorMetrics metrics =
            new GroupCoordinatorMetrics(clock::nanoTime, List.of("consumer", "share", "streams"));
    private GroupConfig config;
    private GroupStateMachine machine;
    private StateMachineRunner<GroupRecord> host;
    private boolean commitsHeld;
    private int epoch;
    private UserBudget budget = TestBudgets.unlimited(clock);

    /** A coordinator without groups. */
    GroupScenario() {
        this(100);
    }

    GroupScenario(int maxSize) {
        clock.advanceMillis(1_000_000);
        limit(maxSize);
        begin(record -> true);
    }

    void limit(int maxSize) {
        config = new GroupConfig(6_000, 60_000, DELAY_MS, maxSize, 16, RETENTION_MS, false, RETENTION_CHECK_MS);
    }

    /** Replaces the coordinator by one for which {@link #RETENTION_MS} is only the default. */
    GroupScenario withoutRetentionSetting() {
        config = new GroupConfig(6_000, 60_000, DELAY_MS, config.maxSize(), 16, RETENTION_MS, true, RETENTION_CHECK_MS);
        failOver();
        return this;
    }

    /** Replaces the coordinator by one with this budget. */
    GroupScenario budget(long maxBytes) {
        budget = TestBudgets.of(maxBytes, clock);
        StateReclaimer.start(budget, timers, scans, id -> submit(groups -> groups.reclaim(id)));
        failOver();
        return this;
    }

    /** The size of the state that counts against the budget. */
    long sizeBytes() {
        return budget.usedBytes();
    }

    /** Submits a command to the group state machine. */
    <A> RecordingReply<A> submit(Function<GroupStateMachine, Command<GroupRecord, A>> command) {
        RecordingReply<A> reply = new RecordingReply<>();
        host.submit(command.apply(machine), clock.nanoTime() + COMMIT_TIMEOUT_MS * 1_000_000L, reply);
        return reply;
    }

    GroupStateMachine machine() {
        return machine;
    }

    Participant participant(String name) {
        return new Participant(this, name);
    }

    /** Delays the commit of all following appends. */
    void holdCommits() {
        commitsHeld = true;
    }

    /** Commits all appends, and the following ones immediately. */
    void commit() {
        commitsHeld = false;
        settle();
    }

    /** Ends the turn. */
    void settle() {
        if (!commitsHeld) {
            log.commitAll();
            host.highWatermarkMoved();
        }
    }

    /** Advances the clock turn by turn. */
    void pass(long millis) {
        for (long left = millis; left > 0; left -= STEP_MS) {
            clock.advanceMillis(Math.min(left, STEP_MS));
            timers.expire();
            settle();
        }
        // Each event loop iteration handles one timer of the state machine, and others may be due.
        do {
            clock.advanceMillis(1);
            settle();
        } while (timers.expire() > 0);
        settle();
    }

    /** Replaces the coordinator by a new one, which loads the committed records. */
    void failOver() {
        failOver(record -> true);
    }

    /** Like {@link #failOver()}, for a replica on which compaction has left only some records. */
    void failOver(Predicate<GroupRecord> isKept) {
        host.end();
        log.regain();
        begin(isKept);
    }

    private void begin(Predicate<GroupRecord> isKept) {
        machine = new GroupStateMachine(config, metadata.env(random.fork("epoch " + epoch), probes), metrics,
                new EntrySizes(budget), scans);
        host = new StateMachineRunner<>(machine, log, StateMachineErrors.COORDINATOR, clock, timers, Faults.NONE,
                UnexpectedFailures.forbidden(), 10_000);
        host.begin(++epoch);
        for (int i = 0; i < log.records().size(); i++) {
            GroupRecord record = isKept.test(log.records().get(i)) ? reread(log.records().get(i)) : null;
            if (record != null) {
                host.replay(record, i);
            }
        }
        host.loaded();
        if (host.state() != StateMachineStatus.ACTIVE) {
            throw new AssertionError("not loaded but " + host.state());
        }
    }

    RecordingReply<DescribeGroupsResponse.DescribedGroup> describing(String groupId, boolean knowsNotFound) {
        var reply = submit(groups -> groups.of(ClassicGroups.class).describe(groupId, knowsNotFound));
        settle();
        return reply;
    }

    ConsumerGroupDescribeResponse.DescribedGroup consumerGroup() {
        var reply = submit(groups -> groups.of(ConsumerGroups.class).describe(GROUP));
        settle();
        return reply.response();
    }

    StreamsGroupDescribeResponse.DescribedGroup streamsGroup() {
        var reply = submit(groups -> groups.of(StreamsGroups.class).describe(GROUP));
        settle();
        return reply.response();
    }

    String state() {
        return describing(GROUP, false).response().groupState();
    }

    List<String> list(List<String> states, List<String> types) {
        var reply = submit(groups -> groups.list(new NameFilter(states), new NameFilter(types), id -> true));
        return reply.response().stream().map(ListGroupsResponse.ListedGroup::groupId).toList();
    }

    short delete(String groupId) {
        var reply = submit(groups -> groups.delete(List.of(groupId)));
        settle();
        return reply.response().get(0).errorCode();
    }

    /** The committed offset of partition 0 of a topic, or -1. */
    long committed(String topic) {
        return fetching(topic).response().topics().get(0).partitions().get(0).committedOffset();
    }

    RecordingReply<OffsetFetchResponse.OffsetFetchResponseGroup> fetching(String topic) {
        var request = OffsetFetchRequest.OffsetFetchRequestGroup.builder().groupId(GROUP).topics(List.of(
                OffsetFetchRequest.OffsetFetchRequestTopics.builder().name(topic).partitionIndexes(List.of(0))
                        .build()))
                .build();
        var reply = submit(groups -> groups.fetch(request, false));
        settle();
        return reply;
    }

    /** Commits an offset of partition 0 of a topic in the open transaction of a producer. */
    RecordingReply<OffsetCommitResponse> commitInTransaction(long producerId, String topic, long offset) {
        var request = OffsetCommitRequest.builder().groupId(GROUP).topics(List.of(
                OffsetCommitRequest.OffsetCommitRequestTopic.builder().name(topic).partitions(List.of(
                        OffsetCommitRequest.OffsetCommitRequestPartition.builder().committedOffset(offset).build()))
                        .build()))
                .build();
        var reply = submit(groups -> groups.commitInTransaction(request,
                new ProducerIdAndEpoch(producerId, (short) 0)));
        settle();
        return reply;
    }

    /** Writes the marker of a producer's transaction. */
    void endTransaction(long producerId, boolean isCommitted) {
        machine.transactionEnded(producerId, isCommitted);
    }

    /** Deletes a topic, and waits for the cleanup. Another topic remains. */
    void deleteTopic(String topic, String remaining) {
        MetadataDelta delta = new MetadataDelta(MetadataImage.EMPTY, new RecordApplier(SupportedFeatures.CURRENT));
        delta.apply(MetadataRecord.of(TopicRecord.builder().name(remaining).topicId(new Uuid(9, 9)).build()), 1);
        MetadataImage image = delta.after();
        topicsDeleted(topic, () -> image);
        pass(2 * STEP_MS + Nanos.toMillis(StateScan.RETRY_NANOS));
    }

    /** Starts the cleanup after a topic deletion. */
    void topicsDeleted(String topic, MetadataView latest) {
        machine.topicsDeleted(new TreeSet<>(List.of(topic)), latest, clock.nanoTime());
        host.deadlineChanged();
    }

    static BufferSlice bytes(String text) {
        return BufferSlice.of(text.getBytes(StandardCharsets.UTF_8));
    }

    static String text(BufferSlice bytes) {
        return new String(bytes.toByteArray(), StandardCharsets.UTF_8);
    }

    /** The subscription of a consumer. */
    static BufferSlice subscription(String... topics) {
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        WireWriter out = new WireWriter().wrap(buffer, 0);
        out.writeInt16((short) 1);
        ConsumerProtocolSubscription.builder().topics(List.of(topics)).build().write(out, (short) 1);
        return BufferSlice.of(new BufferSlice(buffer, 0, out.sizeBytes()).toByteArray());
    }

    /** A record as it comes back from the log. */
    static GroupRecord reread(GroupRecord record) {
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        WireWriter out = new WireWriter().wrap(buffer, 0);
        CODEC.writeKey(record, out);
        BufferSlice key = BufferSlice.of(new BufferSlice(buffer, 0, out.sizeBytes()).toByteArray());
        if (record.value() == null) {
            return CODEC.read(key, null);
        }
        CODEC.writeValue(record, out.wrap(buffer, 0));
        return CODEC.read(key, BufferSlice.of(new BufferSlice(buffer, 0, out.sizeBytes()).toByteArray()))
                .in(record.producer());
    }
}
