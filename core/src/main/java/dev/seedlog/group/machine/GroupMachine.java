package dev.seedlog.group.machine;

import dev.seedlog.group.GroupConfig;
import dev.seedlog.group.GroupCoordinatorMetrics;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.classic.ClassicGroups;
import dev.seedlog.group.classic.GroupEnv;
import dev.seedlog.group.classic.JoinCommand;
import dev.seedlog.group.classic.NameFilter;
import dev.seedlog.group.offsets.GroupExpiration;
import dev.seedlog.group.offsets.OffsetCommit;
import dev.seedlog.group.offsets.OffsetFetch;
import dev.seedlog.group.offsets.OffsetStore;
import dev.seedlog.group.offsets.PendingOffsets;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.CoordinatorMachine;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.MachineTimers;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.GroupMetadataKey;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import dev.seedlog.wire.message.DeleteGroupsResponse;
import dev.seedlog.wire.message.DescribeGroupsResponse;
import dev.seedlog.wire.message.HeartbeatRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.LeaveGroupResponse;
import dev.seedlog.wire.message.ListGroupsResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import dev.seedlog.wire.message.OffsetDeleteResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchResponse;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.List;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** The groups and committed offsets of a partition of {@code __consumer_offsets}, with a command for each API. */
public final class GroupMachine implements CoordinatorMachine<GroupRecord> {

    private final MachineTimers<GroupRecord> timers = new MachineTimers<>();
    private final EntrySizes sizes;
    private final ClassicGroups groups;
    private final OffsetStore offsets;
    private final OffsetCommit offsetCommit;
    private final PendingOffsets pending;
    private final OffsetFetch offsetFetch;
    private final GroupExpiration expiration;
    private final GroupBudget budget;

    /**
     * Creates it without groups.
     *
     * @param metrics counts the decisions, together with those of other partitions
     * @param sizes counts the groups and offsets in their budget; it is empty
     */
    public GroupMachine(GroupConfig config, GroupEnv env, GroupCoordinatorMetrics metrics, EntrySizes sizes) {
        this.sizes = sizes;
        offsets = new OffsetStore(sizes);
        pending = new PendingOffsets(sizes);
        offsetFetch = new OffsetFetch(offsets, pending);
        groups = new ClassicGroups(config, env, timers, metrics, sizes);
        offsetCommit = new OffsetCommit(config, metrics);
        expiration = new GroupExpiration(config, groups, offsets, pending, timers, metrics);
        budget = new GroupBudget(groups, offsets, sizes);
    }

    /** JoinGroup. The response waits for the next generation. */
    public Command<GroupRecord, JoinGroupResponse> join(JoinCommand command) {
        return at -> groups.join(command, at);
    }

    /** SyncGroup. The response waits until the assignment is committed. */
    public Command<GroupRecord, SyncGroupResponse> sync(SyncGroupRequest request) {
        return at -> groups.sync(request, at);
    }

    /** Heartbeat: NONE, or REBALANCE_IN_PROGRESS if the member has to join again. */
    public Command<GroupRecord, ErrorCode> heartbeat(HeartbeatRequest request) {
        return at -> groups.heartbeat(request, at);
    }

    /** LeaveGroup. */
    public Command<GroupRecord, LeaveGroupResponse> leave(String groupId,
            List<LeaveGroupRequest.MemberIdentity> leavers) {
        return at -> groups.leave(groupId, leavers, at);
    }

    /** OffsetCommit with the semantics of a version. All topics in the request exist. */
    public Command<GroupRecord, OffsetCommitResponse> commit(OffsetCommitRequest request, short version) {
        return at -> {
            DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
            groups.requireCommitPermission(request, version, decision);
            return offsetCommit.decide(request, null, decision);
        };
    }

    /** TxnOffsetCommit: like {@link #commit}, but the offsets take effect when the transaction is committed. */
    public Command<GroupRecord, OffsetCommitResponse> commitInTransaction(OffsetCommitRequest request,
            ProducerIdAndEpoch producer) {
        return at -> {
            groups.requireTransactionalCommitPermission(request);
            return offsetCommit.decide(request, producer, new DecisionBuilder<>(at));
        };
    }

    /**
     * OffsetFetch for a group.
     *
     * @param requireStable whether offsets that an open transaction may change return an error
     */
    public Command<GroupRecord, OffsetFetchResponse.OffsetFetchResponseGroup> fetch(
            OffsetFetchRequest.OffsetFetchRequestGroup request, boolean requireStable) {
        return at -> Decision.read(offsetFetch.fetch(request, requireStable));
    }

    /**
     * DescribeGroups for a group.
     *
     * @param knowsNotFound whether the client's version has the error for a missing group
     */
    public Command<GroupRecord, DescribeGroupsResponse.DescribedGroup> describe(String groupId,
            boolean knowsNotFound) {
        return at -> Decision.read(groups.describe(groupId, knowsNotFound));
    }

    /** ListGroups. */
    public Command<GroupRecord, List<ListGroupsResponse.ListedGroup>> list(NameFilter states, NameFilter types) {
        return at -> Decision.read(groups.list(states, types));
    }

    /** DeleteGroups. */
    public Command<GroupRecord, List<DeleteGroupsResponse.DeletableGroupResult>> delete(List<String> groupIds) {
        return at -> expiration.delete(groupIds, at);
    }

    /** OffsetDelete. All topics in the request exist. */
    public Command<GroupRecord, OffsetDeleteResponse> deleteOffsets(OffsetDeleteRequest request) {
        return at -> expiration.deleteOffsets(request, at);
    }

    /** The state of each group, for metrics. */
    public List<String> groupStates() {
        return groups.states();
    }

    /** Passes on all committed offsets, for metrics. */
    public void forEachOffset(OffsetStore.Visitor visitor) {
        offsets.forEach(visitor);
    }

    @Override
    public Decision<GroupRecord, Void> topicsDeleted(SortedSet<String> deleted, MetadataImage image,
            DecisionPoint at) {
        return expiration.topicsDeleted(deleted, image, at);
    }

    @Override
    public void admit(Decision<GroupRecord, ?> decision, @Nullable String user) {
        budget.admit(decision, user);
    }

    @Override
    public void reset() {
        timers.clear();
        groups.clear();
        offsets.clear();
        pending.clear();
        sizes.clear();
    }

    @Override
    public void apply(GroupRecord record, long offset) {
        switch (record.type()) {
            case OFFSET_COMMIT -> {
                OffsetCommitKey key = (OffsetCommitKey) record.key();
                OffsetCommitValue value = (OffsetCommitValue) record.value();
                if (record.producer() == null || value == null) {
                    commit(key, value, offset);
                } else {
                    // The group exists from now on, as in Kafka, and can be deleted before the transaction ends.
                    groups.offsetCommitted(key.group(), value.commitTimestamp());
                    pending.add(record.producer().id(), new PendingOffsets.Pending(key, value, offset));
                }
            }
            case GROUP_METADATA ->
                    groups.apply((GroupMetadataKey) record.key(), (GroupMetadataValue) record.value());
            default -> {
            }
        }
    }

    /** Applies a committed offset; a null value deletes it. */
    private void commit(OffsetCommitKey key, @Nullable OffsetCommitValue value, long recordOffset) {
        offsets.apply(key, value);
        pending.supersede(key, recordOffset);
        if (value != null) {
            groups.offsetCommitted(key.group(), value.commitTimestamp());
        }
    }

    @Override
    public void transactionEnded(long producerId, boolean isCommitted) {
        for (PendingOffsets.Pending ended : pending.end(producerId)) {
            if (isCommitted) {
                commit(ended.key(), ended.value(), ended.recordOffset());
            }
        }
    }

    @Override
    public Decision<GroupRecord, ?> activate(DecisionPoint at) {
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        groups.activate(decision);
        expiration.startChecks(decision);
        return decision.unasked();
    }

    @Override
    public long nextDeadlineNanos() {
        return timers.nextDeadlineNanos();
    }

    @Override
    public Decision<GroupRecord, ?> onDeadline(DecisionPoint at) {
        return timers.onDeadline(at);
    }
}
