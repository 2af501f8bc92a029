package dev.seedlog.group.share;

import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.group.modern.HeartbeatRules;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.wire.message.ShareGroupHeartbeatRequest;
import dev.seedlog.wire.message.ShareGroupHeartbeatResponse;
import java.util.List;

/** Handles ShareGroupHeartbeat requests. A null request field means that the value has not changed. */
final class ShareGroupHeartbeat {

    /** A member that waits for partitions asks again soon. With {@code latest}, it misses the records until then. */
    private static final int ASSIGNING_INTERVAL_MS = 500;

    private final GroupContext context;
    private final ShareGroupConfig config;

    ShareGroupHeartbeat(GroupContext context, ShareGroupConfig config) {
        this.context = context;
        this.config = config;
    }

    Decision<GroupRecord, ShareGroups.HeartbeatResult> decide(ShareGroupHeartbeatRequest request, ClientIdentity client,
            DecisionPoint at) {
        validate(request);
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        String memberId = request.memberId();
        boolean isJoin = request.memberEpoch() == CurrentAssignment.JOIN_EPOCH;
        ShareDraft draft = isJoin ? ShareDraft.ofAny(context, config, request.groupId(), decision)
                : ShareDraft.of(context, config, request.groupId(), decision);
        var response = ShareGroupHeartbeatResponse.builder().memberId(memberId);
        if (request.memberEpoch() == CurrentAssignment.LEAVE_EPOCH) {
            draft.leave(memberId, null, request.memberEpoch());
            draft.finish();
            return decision.splittable(
                    new ShareGroups.HeartbeatResult(response.memberEpoch(request.memberEpoch()).build(), null));
        }
        ModernMember<Uuid, ShareMetadata> before =
                isJoin ? draft.admit(memberId, null, false) : draft.group().requireMember(memberId, null);
        if (before != null) {
            HeartbeatRules.requireUnfenced(before.current(), request.memberEpoch(), Assignment.empty());
        }
        draft.update(before, memberId, merge(before == null ? ShareMetadata.NONE : before.metadata(), request, client));
        draft.refreshTarget();
        ModernMember<Uuid, ShareMetadata> member = draft.reconcile(memberId, request.memberEpoch());
        StateChange change = draft.initializeMissing();
        if (change == null) {
            change = draft.repairIfUnverified();
        }
        draft.renewSession(member);
        draft.finish();
        int intervalMs = config.heartbeatIntervalMs(request.groupId());
        response.memberEpoch(member.current().epoch())
                .heartbeatIntervalMs(draft.isAssigning() ? Math.min(intervalMs, ASSIGNING_INTERVAL_MS) : intervalMs);
        // A client sends its subscription again after an error. With the previous epoch, it has missed a response too.
        if (before == null || request.subscribedTopicNames() != null
                || request.memberEpoch() != before.current().epoch()
                || !before.current().assigned().equals(member.current().assigned())) {
            response.assignment(toResponse(member.current().assigned()));
        }
        return decision.splittable(new ShareGroups.HeartbeatResult(response.build(), change));
    }

    private static void validate(ShareGroupHeartbeatRequest request) {
        HeartbeatRules.requireIds(request.groupId(), request.memberId(), null, request.rackId());
        List<String> topics = requireNonNullElse(request.subscribedTopicNames(), List.of());
        HeartbeatRules.require(request.memberEpoch() != CurrentAssignment.JOIN_EPOCH || !topics.isEmpty(),
                "SubscribedTopicNames must be set in first request.");
        HeartbeatRules.require(request.memberEpoch() >= CurrentAssignment.LEAVE_EPOCH, "MemberEpoch is invalid.");
        HeartbeatRules.require(topics.size() <= HeartbeatRules.MAX_SUBSCRIBED_TOPICS, "The subscription names "
                + topics.size() + " topics, and the limit is " + HeartbeatRules.MAX_SUBSCRIBED_TOPICS + ".");
    }

    private static ShareMetadata merge(ShareMetadata last, ShareGroupHeartbeatRequest request, ClientIdentity client) {
        return new ShareMetadata(HeartbeatRules.orLast(request.rackId(), last.rack()), client,
                request.subscribedTopicNames() == null ? last.topics()
                        : ShareMetadata.sorted(request.subscribedTopicNames()));
    }

    private static ShareGroupHeartbeatResponse.Assignment toResponse(Assignment<Uuid> assigned) {
        return ShareGroupHeartbeatResponse.Assignment.builder()
                .topicPartitions(
                        assigned.mapTopics((topic, partitions, epochs) -> ShareGroupHeartbeatResponse.TopicPartitions
                                .builder().topicId(topic).partitions(partitions).build()))
                .build();
    }
}
