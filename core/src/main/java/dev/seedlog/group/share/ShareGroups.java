package dev.seedlog.group.share;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.Group;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.Groups;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.CompositeResult;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.ShareGroupDescribeResponse;
import dev.seedlog.wire.message.ShareGroupHeartbeatRequest;
import dev.seedlog.wire.message.ShareGroupHeartbeatResponse;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Manages a group coordinator's share groups. An operation that returns a {@link StateChange} has only recorded the
 * intent to initialize or delete share partition state. The caller must send the change to the share coordinators and
 * report the result to {@link #end}.
 */
public final class ShareGroups implements Groups {

    public static final String TYPE_NAME = ShareGroup.TYPE_NAME;
    /** The types of the records of these groups. */
    public static final List<CoordinatorRecordType> RECORD_TYPES = List.of(
            CoordinatorRecordType.SHARE_GROUP_METADATA, CoordinatorRecordType.SHARE_GROUP_MEMBER_METADATA,
            CoordinatorRecordType.SHARE_GROUP_TARGET_ASSIGNMENT_METADATA,
            CoordinatorRecordType.SHARE_GROUP_TARGET_ASSIGNMENT_MEMBER,
            CoordinatorRecordType.SHARE_GROUP_CURRENT_MEMBER_ASSIGNMENT,
            CoordinatorRecordType.SHARE_GROUP_STATE_PARTITION_METADATA);

    private final GroupContext context;
    private final ShareGroupConfig config;
    private final ShareGroupHeartbeat heartbeat;
    private final ShareReplay replay;

    /** A heartbeat response, and the share state initialization that the heartbeat triggered, if any. */
    public record HeartbeatResult(ShareGroupHeartbeatResponse response, @Nullable StateChange change)
            implements CompositeResult {

        @Override
        public List<?> parts() {
            return change == null ? List.of(response) : List.of(response, change);
        }
    }

    public ShareGroups(GroupContext context) {
        this.context = context;
        config = new ShareGroupConfig(context.env().settings());
        heartbeat = new ShareGroupHeartbeat(context, config);
        replay = new ShareReplay(context.groups());
    }

    /** ShareGroupHeartbeat. */
    public Command<GroupRecord, HeartbeatResult> heartbeat(ShareGroupHeartbeatRequest request, ClientIdentity client) {
        return at -> heartbeat.decide(request, client, at);
    }

    /** ShareGroupDescribe for a group. Partitions of deleted topics are left out. */
    public Command<GroupRecord, ShareGroupDescribeResponse.DescribedGroup> describe(String groupId) {
        return at -> {
            ShareGroup group = ShareGroup.require(context.groups(), groupId);
            return Decision.read(ShareGroupDescribeResponse.DescribedGroup.builder().groupId(groupId)
                    .groupState(group.stateName()).groupEpoch(group.epoch())
                    .assignmentEpoch(group.targetEpoch().epoch()).assignorName(SimpleAssignor.NAME)
                    .members(group.members().stream().map(this::describe).toList()).build());
        };
    }

    private ShareGroupDescribeResponse.Member describe(ModernMember<Uuid, ShareMetadata> member) {
        ShareMetadata metadata = member.metadata();
        List<ShareGroupDescribeResponse.TopicPartitions> assigned = member.current().assigned()
                .filter((id, partition) -> topics().topic(id) != null)
                .mapTopics((id, partitions, epochs) -> ShareGroupDescribeResponse.TopicPartitions.builder().topicId(id)
                        .topicName(requireNonNull(topics().topic(id)).name()).partitions(partitions).build());
        return ShareGroupDescribeResponse.Member.builder().memberId(member.id()).rackId(metadata.rack())
                .memberEpoch(member.current().epoch()).clientId(metadata.client().id())
                .clientHost(metadata.client().host()).subscribedTopicNames(metadata.topics())
                .assignment(ShareGroupDescribeResponse.Assignment.builder().topicPartitions(assigned).build()).build();
    }

    /** The partitions that have a state; none for another type of group. */
    public Command<GroupRecord, Assignment<Uuid>> initializedPartitions(String groupId) {
        return at -> Decision.read(context.groups().find(groupId) instanceof ShareGroup group
                ? group.states().initialized() : Assignment.empty());
    }

    /**
     * Starts AlterShareGroupOffsets, which may create the group. The new group epoch fences leaders with the old state.
     *
     * @param startOffsets has only partitions that exist; if it has none, a missing group is not created, and the
     *     command is rejected with UNKNOWN_TOPIC_OR_PARTITION
     */
    public Command<GroupRecord, StateChange> alterOffsets(String groupId,
            SortedMap<TopicPartitionId, Long> startOffsets) {
        return at -> {
            if (startOffsets.isEmpty() && context.groups().find(groupId) == null) {
                throw new RejectedException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null);
            }
            ShareDraft draft = ShareDraft.ofAny(context, config, groupId, new DecisionBuilder<>(at));
            requireIdle(draft);
            draft.raiseEpoch("its offsets were altered");
            return finish(draft, draft.initialize(startOffsets));
        };
    }

    /** Starts DeleteShareGroupOffsets. The result omits topics for which the group has no state. */
    public Command<GroupRecord, StateChange> deleteOffsets(String groupId, Set<Uuid> topicIds) {
        return at -> {
            ShareDraft draft = ShareDraft.of(context, config, groupId, new DecisionBuilder<>(at));
            requireIdle(draft);
            Set<Uuid> known = new TreeSet<>(topicIds);
            known.retainAll(draft.group().states().names().keySet());
            return finish(draft, draft.delete(known));
        };
    }

    /**
     * Starts deleting all of a group's share state ahead of DeleteGroups. The result is empty if no deletion is needed.
     */
    public Command<GroupRecord, Optional<StateChange>> deleteAllOffsets(String groupId) {
        return at -> {
            if (!(context.groups().find(groupId) instanceof ShareGroup group) || !group.isEmpty()
                    || group.canBeDeleted()) {
                return Decision.immediate(Optional.empty());
            }
            ShareDraft draft = ShareDraft.of(context, config, groupId, new DecisionBuilder<>(at));
            requireIdle(draft);
            return finish(draft, Optional.of(draft.delete(group.states().names().keySet())));
        };
    }

    /**
     * Records the result of a change.
     *
     * @param failed the partitions that may not have changed
     */
    public Command.Admitted<GroupRecord, Void> end(StateChange change, Set<TopicPartitionId> failed) {
        return at -> {
            ShareDraft draft = ShareDraft.of(context, config, change.groupId(), new DecisionBuilder<>(at));
            if (!isRunning(change)) {
                throw new RejectedException(ErrorCode.COORDINATOR_NOT_AVAILABLE,
                        "The share coordinator did not respond in time.");
            }
            draft.end(change, failed);
            return finish(draft, null);
        };
    }

    /** Whether a change is still its group's current change: it has not ended, and no later change has begun. */
    public boolean isRunning(StateChange change) {
        ShareGroup.RunningChange running =
                context.groups().find(change.groupId()) instanceof ShareGroup group ? group.running() : null;
        return running != null && running.id() == change.id();
    }

    private static void requireIdle(ShareDraft draft) {
        if (!draft.group().isEmpty()) {
            throw new RejectedException(ErrorCode.NON_EMPTY_GROUP, ErrorCode.NON_EMPTY_GROUP.message());
        } else if (draft.isChanging()) {
            throw new RejectedException(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                    "Another change to the group's offsets is in progress.");
        }
    }

    private static <A> Decision<GroupRecord, A> finish(ShareDraft draft, @Nullable A result) {
        draft.finish();
        return draft.decision().splittable(result);
    }

    /** The share coordinator deletes the states of a deleted topic by itself. */
    @Override
    public void topicsDeleted(String groupId, MetadataImage image, DecisionBuilder<GroupRecord> decision) {
        ShareGroup group = context.groups().require(groupId, ShareGroup.class, TYPE_NAME);
        StatePartitions kept = group.states().without(id -> image.topics().topic(id) == null);
        if (kept != group.states()) {
            decision.append(group.records().states(kept));
        }
    }

    private TopicsImage topics() {
        return context.env().topics().topics();
    }

    @Override
    public String typeName() {
        return TYPE_NAME;
    }

    @Override
    public Group newGroup(String groupId, long nowMs) {
        return new ShareGroup(groupId);
    }

    @Override
    public void apply(GroupRecord record) {
        replay.apply(record);
    }

    @Override
    public void activate(String groupId, DecisionBuilder<GroupRecord> decision) {
        ShareDraft.of(context, config, groupId, decision).startTimers();
    }

    @Override
    public void requireCommitPermission(OffsetCommitRequest request, short version,
            DecisionBuilder<GroupRecord> decision) {
        throw Group.withoutOffsets(request.groupId());
    }

    @Override
    public void requireTransactionalCommitPermission(OffsetCommitRequest request) {
        throw Group.withoutOffsets(request.groupId());
    }
}
