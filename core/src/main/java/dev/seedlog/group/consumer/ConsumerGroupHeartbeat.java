package dev.seedlog.group.consumer;

import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.Claims;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.group.modern.HeartbeatRules;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Handles ConsumerGroupHeartbeat requests. A heartbeat updates the member's metadata, recomputes the group's target
 * assignment if that is due, and advances the member one reconciliation step towards its target. A null request field
 * means that the value has not changed since the last heartbeat.
 */
final class ConsumerGroupHeartbeat {

    private static final short FIRST_VERSION_WITH_OWN_MEMBER_ID = 1;

    private final GroupContext context;
    private final ConsumerGroupConfig config;
    private final RegexResolver regexes;
    private final Upgrade upgrade;

    ConsumerGroupHeartbeat(GroupContext context, ConsumerGroupConfig config) {
        this.context = context;
        this.config = config;
        regexes = new RegexResolver(context, config);
        upgrade = new Upgrade(context, config);
    }

    /**
     * Checks all that does not depend on the group.
     *
     * @throws RejectedException with INVALID_REQUEST or UNSUPPORTED_ASSIGNOR
     */
    void validate(ConsumerGroupHeartbeatRequest request, short version) {
        int epoch = request.memberEpoch();
        HeartbeatRules.requireIds(request.groupId(),
                version < FIRST_VERSION_WITH_OWN_MEMBER_ID && epoch == CurrentAssignment.JOIN_EPOCH ? null
                        : request.memberId(),
                request.instanceId(), request.rackId());
        HeartbeatRules.requireEpoch(epoch, request.instanceId(), request.rebalanceTimeoutMs());
        if (epoch == CurrentAssignment.JOIN_EPOCH) {
            HeartbeatRules.require(request.topicPartitions() != null && request.topicPartitions().isEmpty(),
                    "TopicPartitions must be empty when (re-)joining.");
            HeartbeatRules.require(hasSubscription(request),
                    "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.");
        }
        if (request.serverAssignor() != null && !config.assignorNames().contains(request.serverAssignor())) {
            throw new RejectedException(ErrorCode.UNSUPPORTED_ASSIGNOR, "ServerAssignor " + request.serverAssignor()
                    + " is not supported. Supported assignors: " + String.join(", ", config.assignorNames()) + ".");
        }
        Subscription.requireAllowedSize(requireNonNullElse(request.subscribedTopicNames(), List.of()));
    }

    /**
     * Decides on a valid request.
     *
     * @param memberId that of the request, or a new one if it has none
     * @param mayDescribe selects the topics that the client may know
     */
    Decision<GroupRecord, ConsumerGroupHeartbeatResponse> decide(ConsumerGroupHeartbeatRequest request, String memberId,
            ClientIdentity client, Predicate<String> mayDescribe, DecisionPoint at) {
        DecisionBuilder<GroupRecord> decision = new DecisionBuilder<>(at);
        if (request.memberEpoch() < CurrentAssignment.JOIN_EPOCH) {
            return decision.splittable(leave(request, decision));
        }
        boolean isJoin = request.memberEpoch() == CurrentAssignment.JOIN_EPOCH;
        ConsumerDraft draft = isJoin ? upgrade.groupToJoin(request.groupId(), decision)
                : ConsumerDraft.of(context, config, request.groupId(), decision);
        ModernMember<Uuid, ConsumerMetadata> before = isJoin ? draft.admit(memberId, request.instanceId(), false)
                : draft.group().requireMember(memberId, request.instanceId());
        Assignment<Uuid> claimed = before == null ? Assignment.empty() : claimed(request, before.current());
        if (before != null) {
            HeartbeatRules.requireUnfenced(before.current(), request.memberEpoch(), claimed);
        }
        ConsumerMetadata last = before == null ? ConsumerMetadata.NONE : before.metadata();
        Subscription subscription =
                draft.update(before, memberId, merge(last, request, client)).metadata().subscription();
        if (!subscription.regex().isEmpty()) {
            regexes.refresh(draft, subscription.regex(), before == null, mayDescribe);
        }
        draft.refreshTarget();
        ModernMember<Uuid, ConsumerMetadata> member =
                draft.reconcile(memberId, subscription != last.subscription(), request.memberEpoch(), claimed);
        draft.renewSession(member);
        draft.finish();
        boolean hasNews = before == null || !before.current().assigned().equals(member.current().assigned())
                || member.current().differsFrom(claimed);
        return decision.splittable(response(request, member, hasNews));
    }

    private ConsumerGroupHeartbeatResponse leave(ConsumerGroupHeartbeatRequest request,
            DecisionBuilder<GroupRecord> decision) {
        ConsumerDraft draft = ConsumerDraft.of(context, config, request.groupId(), decision);
        draft.leave(request.memberId(), request.instanceId(), request.memberEpoch());
        draft.finish();
        return ConsumerGroupHeartbeatResponse.builder().memberId(request.memberId()).memberEpoch(request.memberEpoch())
                .build();
    }

    private static ConsumerMetadata merge(ConsumerMetadata last, ConsumerGroupHeartbeatRequest request,
            ClientIdentity client) {
        String regex = requireNonNullElse(request.subscribedTopicRegex(), last.subscription().regex());
        Subscription subscription = request.subscribedTopicNames() == null
                ? new Subscription(last.subscription().topics(), regex)
                : Subscription.of(request.subscribedTopicNames(), regex);
        return new ConsumerMetadata(HeartbeatRules.orLast(request.instanceId(), last.instanceId()),
                HeartbeatRules.orLast(request.rackId(), last.rack()), client, subscription,
                HeartbeatRules.orLast(request.rebalanceTimeoutMs(), last.rebalanceTimeoutMs()),
                HeartbeatRules.orLast(request.serverAssignor(), last.assignor()), null);
    }

    private static @Nullable Assignment<Uuid> claimed(ConsumerGroupHeartbeatRequest request,
            CurrentAssignment<Uuid> current) {
        if (request.topicPartitions() == null) {
            return null;
        }
        Claims<Uuid> claims = new Claims<>(current);
        request.topicPartitions().forEach(topic -> claims.add(topic.topicId(), topic.partitions()));
        return claims.build();
    }

    /** A client sends all fields after an error, because it may have missed a response. It then gets its assignment. */
    private ConsumerGroupHeartbeatResponse response(ConsumerGroupHeartbeatRequest request,
            ModernMember<Uuid, ConsumerMetadata> member, boolean hasNews) {
        var response = ConsumerGroupHeartbeatResponse.builder().memberId(member.id())
                .memberEpoch(member.current().epoch())
                .heartbeatIntervalMs(config.heartbeatIntervalMs(request.groupId()));
        boolean isFull = request.rebalanceTimeoutMs() != HeartbeatRules.UNCHANGED && hasSubscription(request)
                && request.topicPartitions() != null;
        if (hasNews || isFull) {
            response.assignment(ConsumerGroupHeartbeatResponse.Assignment.builder()
                    .topicPartitions(member.current().assigned()
                            .mapTopics((topic, partitions, epochs) -> ConsumerGroupHeartbeatResponse.TopicPartitions
                                    .builder().topicId(topic).partitions(partitions).build()))
                    .build());
        }
        return response.build();
    }

    private static boolean hasSubscription(ConsumerGroupHeartbeatRequest request) {
        return request.subscribedTopicNames() != null || request.subscribedTopicRegex() != null;
    }
}
