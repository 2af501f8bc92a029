package dev.seedlog.group.offsets;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.group.Group;
import dev.seedlog.group.GroupConfig;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupCoordinatorMetrics;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.TopicRetention;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.ScanBudget;
import dev.seedlog.machine.StateScan;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.message.DeleteGroupsResponse;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import dev.seedlog.wire.message.OffsetDeleteResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Deletes groups and committed offsets, either on request or when their retention period expires. */
public final class GroupExpiration {

    private final GroupConfig config;
    private final TopicRetention retention;
    private final GroupStore groups;
    private final OffsetStore offsets;
    private final PendingOffsets pending;
    private final ReclaimableOffsets reclaimable;
    private final StateScan<GroupRecord, String> check;
    private final GroupCoordinatorMetrics metrics;

    public GroupExpiration(GroupContext context, OffsetStore offsets, PendingOffsets pending,
            ReclaimableOffsets reclaimable, ScanBudget budget) {
        this.pending = pending;
        this.config = context.config();
        this.retention = context.env().retention();
        this.groups = context.groups();
        this.reclaimable = reclaimable;
        this.offsets = offsets;
        this.check = new StateScan<>(context.timers(), budget, StateScan.RETRY_NANOS, at -> groups.ids(), this::check,
                this::startChecks);
        this.metrics = context.metrics();
    }

    /** Deletes empty groups with their committed offsets. */
    public Decision<GroupRecord, List<DeleteGroupsResponse.DeletableGroupResult>> delete(List<String> groupIds,
            DecisionPoint at) {
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        List<DeleteGroupsResponse.DeletableGroupResult> results = new ArrayList<>(groupIds.size());
        for (String groupId : groupIds) {
            Group group = groups.find(groupId);
            ErrorCode error = ErrorCode.GROUP_ID_NOT_FOUND;
            if (group != null) {
                error = group.canBeDeleted() ? ErrorCode.NONE : ErrorCode.NON_EMPTY_GROUP;
            }
            if (error == ErrorCode.NONE) {
                offsets.forget(groupId, (topic, offset) -> true, decision);
                for (OffsetCommitKey open : pending.ofGroup(groupId)) {
                    decision.append(OffsetStore.record(groupId, open.topic(), open.partition(), null));
                }
                requireNonNull(group).tombstones().forEach(decision::append);
            }
            results.add(DeleteGroupsResponse.DeletableGroupResult.builder().groupId(groupId).errorCode(error.code())
                    .build());
        }
        return decision.splittable(results);
    }

    /**
     * Deletes committed offsets (KIP-496). The topic must not be in a member's subscription; in groups of other
     * protocols, the group must be empty.
     */
    public Decision<GroupRecord, OffsetDeleteResponse> deleteOffsets(OffsetDeleteRequest request, DecisionPoint at) {
        Group group = groups.find(request.groupId());
        if (group == null) {
            throw new RejectedException(ErrorCode.GROUP_ID_NOT_FOUND, null);
        }
        if (!group.commitsOffsets()) {
            throw Group.withoutOffsets(group.id());
        }
        if (!group.isEmpty() && !group.isConsumerGroup()) {
            throw new RejectedException(ErrorCode.NON_EMPTY_GROUP, null);
        }
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        Set<TopicPartition> deleted = new TreeSet<>();
        Predicate<String> subscription = group.subscription();
        List<OffsetDeleteResponse.OffsetDeleteResponseTopic> topics = new ArrayList<>(request.topics().size());
        for (OffsetDeleteRequest.OffsetDeleteRequestTopic topic : request.topics()) {
            boolean read = subscription.test(topic.name());
            List<OffsetDeleteResponse.OffsetDeleteResponsePartition> partitions = new ArrayList<>();
            for (OffsetDeleteRequest.OffsetDeleteRequestPartition partition : topic.partitions()) {
                if (!read && hasOffset(group.id(), topic.name(), partition.partitionIndex())
                        && deleted.add(new TopicPartition(topic.name(), partition.partitionIndex()))) {
                    decision.append(OffsetStore.record(group.id(), topic.name(), partition.partitionIndex(), null));
                }
                ErrorCode error = read ? ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC : ErrorCode.NONE;
                partitions.add(OffsetDeleteResponse.OffsetDeleteResponsePartition.builder()
                        .partitionIndex(partition.partitionIndex()).errorCode(error.code()).build());
            }
            topics.add(OffsetDeleteResponse.OffsetDeleteResponseTopic.builder().name(topic.name())
                    .partitions(partitions).build());
        }
        decision.change(() -> metrics.offsetsDeleted(deleted.size()));
        return decision.splittable(OffsetDeleteResponse.builder().topics(topics).build());
    }

    private boolean hasOffset(String groupId, String topic, int partition) {
        return offsets.find(groupId, topic, partition) != null || pending.contains(groupId, topic, partition);
    }

    /** Starts the periodic expiration. */
    public void startChecks(DecisionBuilder<GroupRecord> decision) {
        // The check repeats after offsets.retention.check.interval.ms.
        check.startAfter(Nanos.ofMillis(config.offsetsRetentionCheckIntervalMs()), decision);
    }

    private int check(String groupId, DecisionBuilder<GroupRecord> decision) {
        Group group = groups.find(groupId);
        if (group != null) {
            expire(group, decision);
        }
        return offsets.count(groupId);
    }

    /** Expires a group's {@linkplain Idleness idle} offsets. A group without members and offsets is deleted. */
    private void expire(Group group, DecisionBuilder<GroupRecord> decision) {
        Idleness idleness = Idleness.of(group, pending);
        BiPredicate<String, CommittedOffset> expires = (topic, offset) -> idleness != null && idleness.isIdle(topic)
                && isExpired(topic, offset, idleness, decision.at().expiryMillis());
        reclaimable.update(group, expires, decision);
        if (idleness == null) {
            return;
        }
        int forgotten = offsets.forget(group.id(), expires, decision);
        decision.change(() -> metrics.offsetsExpired(forgotten));
        if (forgotten == offsets.count(group.id()) && group.isEmpty() && !group.hasPendingMembers()) {
            group.tombstones().forEach(decision::append);
        }
    }

    private boolean isExpired(String topic, CommittedOffset offset, Idleness idleness, long nowMs) {
        if (offset.expireTimestampMs() != CommittedOffset.NO_EXPIRY) {
            return nowMs >= offset.expireTimestampMs();
        }
        // An offset expires after offsets.retention.minutes.
        long overdueMs = nowMs - idleness.sinceMs(offset) - config.offsetsRetentionMs();
        if (overdueMs < 0 || !config.extendsOffsetsRetention()) {
            return overdueMs >= 0;
        }
        // By default, a group that returns later still finds its position in the records that the topic has kept.
        OptionalLong topicMs = retention.retentionMs(topic);
        return topicMs.isPresent() && overdueMs >= topicMs.getAsLong();
    }
}
