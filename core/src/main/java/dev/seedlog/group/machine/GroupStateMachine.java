package dev.seedlog.group.machine;

import static java.util.Objects.requireNonNull;

import dev.seedlog.group.Group;
import dev.seedlog.group.GroupConfig;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupCoordinatorMetrics;
import dev.seedlog.group.GroupEnv;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.Groups;
import dev.seedlog.group.NameFilter;
import dev.seedlog.group.offsets.DeletedTopicCleanup;
import dev.seedlog.group.offsets.GroupExpiration;
import dev.seedlog.group.offsets.OffsetCommit;
import dev.seedlog.group.offsets.OffsetFetch;
import dev.seedlog.group.offsets.OffsetStore;
import dev.seedlog.group.offsets.PendingOffsets;
import dev.seedlog.group.offsets.ReclaimableOffsets;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.CoordinatorStateMachine;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.ScanBudget;
import dev.seedlog.machine.StateMachineTimers;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import dev.seedlog.wire.message.DeleteGroupsResponse;
import dev.seedlog.wire.message.ListGroupsResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import dev.seedlog.wire.message.OffsetDeleteResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchResponse;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The group coordinator's state machine, holding the groups and committed offsets in one partition of
 * {@code __consumer_offsets}. It provides an operation for each API that is common to all group types. Use {@link #of}
 * to reach the type-specific APIs.
 */
public final class GroupStateMachine implements CoordinatorStateMachine<GroupRecord> {

    private final StateMachineTimers<GroupRecord> timers = new StateMachineTimers<>();
    private final EntrySizes sizes;
    private final GroupStore groups;
    private final Map<GroupType, Groups> types = new EnumMap<>(GroupType.class);
    private final OffsetStore offsets;
    private final OffsetCommit offsetCommit;
    private final PendingOffsets pending;
    private final OffsetFetch offsetFetch;
    private final ReclaimableOffsets reclaimable;
    private final GroupExpiration expiration;
    private final DeletedTopicCleanup cleanup;
    private final GroupBudget budget;

    /**
     * @param metrics counts the decisions, together with those of other partitions
     * @param sizes counts the groups and offsets in their budget; it is empty
     */
    public GroupStateMachine(GroupConfig config, GroupEnv env, GroupCoordinatorMetrics metrics, EntrySizes sizes,
            ScanBudget scans) {
        this.sizes = sizes;
        offsets = new OffsetStore(sizes);
        pending = new PendingOffsets(sizes);
        groups = new GroupStore(sizes);
        cleanup = new DeletedTopicCleanup(groups, offsets, pending, this::typeOf, timers, scans);
        offsetFetch = new OffsetFetch(offsets, pending, cleanup);
        GroupContext context = new GroupContext(config, env, groups, timers, metrics);
        for (GroupType type : GroupType.values()) {
            types.put(type, type.create(context));
        }
        offsetCommit = new OffsetCommit(config, metrics);
        reclaimable = new ReclaimableOffsets(context, offsets, pending, sizes, scans);
        expiration = new GroupExpiration(context, offsets, pending, reclaimable, scans);
        budget = new GroupBudget(groups, of(GroupType.OF_OFFSETS), offsets, sizes);
    }

    /** The groups of one type, for its own APIs. */
    public <G extends Groups> G of(Class<G> type) {
        return type.cast(first(type::isInstance));
    }

    /** The rules for APIs that several types serve: those of the group's type if it has members, or else the first. */
    public <A> A of(Class<A> apis, String groupId) {
        Group group = groups.find(groupId);
        Groups own = group == null || group.isEmpty() ? null : typeOf(groupId);
        return apis.cast(apis.isInstance(own) ? own : first(apis::isInstance));
    }

    private Groups of(GroupType type) {
        return requireNonNull(types.get(type));
    }

    /** The rules for a group, which need not exist. */
    private Groups typeOf(String groupId) {
        Group group = groups.find(groupId);
        return group == null ? of(GroupType.OF_OFFSETS) : first(type -> type.typeName().equals(group.typeName()));
    }

    private Groups first(Predicate<Groups> isWanted) {
        for (Groups type : types.values()) {
            if (isWanted.test(type)) {
                return type;
            }
        }
        throw new IllegalArgumentException("a group type is missing from GroupType");
    }

    /** OffsetCommit with the semantics of a version. All topics in the request exist. */
    public Command<GroupRecord, OffsetCommitResponse> commit(OffsetCommitRequest request, short version) {
        return at -> {
            DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
            typeOf(request.groupId()).requireCommitPermission(request, version, decision);
            return offsetCommit.decide(request, null, decision);
        };
    }

    /** TxnOffsetCommit: like {@link #commit}, but the offsets take effect when the transaction is committed. */
    public Command<GroupRecord, OffsetCommitResponse> commitInTransaction(OffsetCommitRequest request,
            ProducerIdAndEpoch producer) {
        return at -> {
            typeOf(request.groupId()).requireTransactionalCommitPermission(request);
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
        return at -> {
            typeOf(request.groupId()).requireFetchPermission(request);
            return Decision.read(offsetFetch.fetch(request, requireStable));
        };
    }

    /** ListGroups. {@code isVisible} tests whether the client may see a group id. */
    public Command<GroupRecord, List<ListGroupsResponse.ListedGroup>> list(NameFilter states, NameFilter types,
            Predicate<String> isVisible) {
        return at -> Decision.read(groups.list(states, types, isVisible));
    }

    /** DeleteGroups. */
    public Command<GroupRecord, List<DeleteGroupsResponse.DeletableGroupResult>> delete(List<String> groupIds) {
        return at -> expiration.delete(groupIds, at);
    }

    /** OffsetDelete. All topics in the request exist. */
    public Command<GroupRecord, OffsetDeleteResponse> deleteOffsets(OffsetDeleteRequest request) {
        return at -> expiration.deleteOffsets(request, at);
    }

    /** Deletes the {@link ReclaimableOffsets} of a group. */
    public Command<GroupRecord, Void> reclaim(String groupId) {
        return at -> reclaimable.reclaim(groupId, at);
    }

    /** Passes on all groups, for metrics. */
    public void forEachGroup(Consumer<Group> action) {
        groups.all().forEach(action);
    }

    /** Passes on all committed offsets, for metrics. */
    public void forEachOffset(OffsetStore.Visitor visitor) {
        offsets.forEach(visitor);
    }

    @Override
    public void topicsDeleted(SortedSet<String> deleted, MetadataView metadata, long nowNanos) {
        cleanup.topicsDeleted(deleted, metadata, nowNanos);
    }

    @Override
    public void admit(Decision<GroupRecord, ?> decision, @Nullable String user) {
        budget.admit(decision, user);
    }

    @Override
    public void reset() {
        timers.clear();
        cleanup.clear();
        groups.clear();
        offsets.clear();
        pending.clear();
        sizes.clear();
    }

    @Override
    public void apply(GroupRecord record, long offset) {
        if (!(record.key() instanceof OffsetCommitKey key)) {
            // Some tombstones delete records that only Kafka writes.
            GroupType type = groups.isApplied(offset) ? null : GroupType.owning(record.type());
            if (type != null) {
                of(type).apply(record);
            }
        } else if (record.producer() != null && record.value() instanceof OffsetCommitValue value) {
            // The group exists from now on, as in Kafka, and can be deleted before the transaction ends.
            createIfAbsent(key.group(), value.commitTimestamp());
            pending.add(record.producer().id(), new PendingOffsets.Pending(key, value, offset));
        } else {
            commit(key, (OffsetCommitValue) record.value(), offset);
        }
    }

    private void createIfAbsent(String groupId, long nowMs) {
        if (groups.find(groupId) == null) {
            groups.put(of(GroupType.OF_OFFSETS).newGroup(groupId, nowMs));
        }
    }

    /** Applies a committed offset; a null value deletes it. */
    private void commit(OffsetCommitKey key, @Nullable OffsetCommitValue value, long recordOffset) {
        offsets.apply(key, value);
        pending.supersede(key, recordOffset);
        if (value != null) {
            createIfAbsent(key.group(), value.commitTimestamp());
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
        groups.all().forEach(group -> typeOf(group.id()).activate(group.id(), decision));
        reclaimable.activate(decision);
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
