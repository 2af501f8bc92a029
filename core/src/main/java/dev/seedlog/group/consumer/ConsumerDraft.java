package dev.seedlog.group.consumer;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.consumer.assignor.Assignor;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.group.modern.GroupDraft;
import dev.seedlog.group.modern.MemberState;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.TopicImage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pending update to a consumer group. Extends {@link GroupDraft} with subscription handling and partition assignment.
 */
final class ConsumerDraft extends GroupDraft<Uuid, ConsumerMetadata> {

    private final GroupContext context;
    private final ConsumerGroupConfig config;
    private final ConsumerGroup group;
    private final int epochBefore;

    /** Starts an update on a private copy of a group. */
    ConsumerDraft(GroupContext context, ConsumerGroupConfig config, ConsumerGroup copy,
            DecisionBuilder<GroupRecord> decision) {
        super(context, config, copy, decision, (groupId, later) -> of(context, config, groupId, later));
        this.context = context;
        this.config = config;
        this.group = copy;
        this.epochBefore = copy.epoch();
    }

    /**
     * Starts an update to a stored group.
     *
     * @throws RejectedException with GROUP_ID_NOT_FOUND if it does not exist or has another type
     */
    static ConsumerDraft of(GroupContext context, ConsumerGroupConfig config, String groupId,
            DecisionBuilder<GroupRecord> decision) {
        return new ConsumerDraft(context, config, new ConsumerGroup(ConsumerGroup.require(context.groups(), groupId)),
                decision);
    }

    ConsumerGroup group() {
        return group;
    }

    /** Sets the metadata of a member, which is null if it is new. A change of the assignor's input raises the epoch. */
    ModernMember<Uuid, ConsumerMetadata> update(@Nullable ModernMember<Uuid, ConsumerMetadata> member, String memberId,
            ConsumerMetadata sent) {
        if (member != null && sent.equals(member.metadata())) {
            return member;
        }
        ConsumerMetadata metadata = group.share(sent);
        if (member == null) {
            return add(memberId, metadata);
        }
        Assignor before = config.assignorOf(group);
        ModernMember<Uuid, ConsumerMetadata> updated = put(member.withMetadata(metadata));
        if (!metadata.subscription().equals(member.metadata().subscription())) {
            raiseEpoch("member " + memberId + " changed its subscription");
        } else if (config.assignorOf(group) != before) {
            raiseEpoch("member " + memberId + " changed its assignor");
        }
        return updated;
    }

    /** Records the topics of a regular expression, unless they are known. */
    void resolve(String regex, List<String> topics) {
        if (topics.equals(group.subscriptions().resolved().get(regex))) {
            return;
        }
        if (!topics.equals(group.subscriptions().matches(regex))) {
            raiseEpoch("its pattern matches " + topics.size() + " topics");
        }
        group.resolve(regex, topics);
        append(group.records().regex(regex, topics, decision().at().epochMillis()));
    }

    @Override
    protected void metadataRemoved(ConsumerMetadata metadata) {
        String regex = metadata.subscription().regex();
        if (group.subscriptions().regexes().count(regex) == 0) {
            RegexResolver.dropScan(context, this, regex);
            if (group.subscriptions().resolved().containsKey(regex)) {
                group.resolve(regex, null);
                append(group.records().regex(regex, null, 0));
            }
        }
    }

    /** Computes a new target if the group has changed and its assignment interval is over. */
    void refreshTarget() {
        checkMetadata();
        if (isTargetDue()) {
            Assignor assignor = config.assignorOf(group);
            setTarget(assignor.assign(GroupSpecs.of(group, context.env().topics())), assignor.name());
        }
    }

    /**
     * Moves a member one step towards its target. A stale target counts only for topics that the member still
     * subscribes to (KAFKA-19431).
     *
     * @param hasNewSubscription whether this decision has changed the member's subscription
     * @param claimed the partitions that the member reports as owned; null if it omits them
     */
    ModernMember<Uuid, ConsumerMetadata> reconcile(String memberId, boolean hasNewSubscription, int requestEpoch,
            @Nullable Assignment<Uuid> claimed) {
        ModernMember<Uuid, ConsumerMetadata> member = requireNonNull(group.member(memberId));
        if (!hasNewSubscription && member.current().isReconciledTo(group.targetEpoch().epoch())) {
            return member;
        }
        Assignment<Uuid> target = !group.isTargetStale() ? member.target()
                : member.target().filter((topicId, partition) -> isSubscribed(member, topicId));
        ModernMember<Uuid, ConsumerMetadata> moved = reconcile(member, target, requestEpoch, claimed);
        return hasNewSubscription ? revokeUnsubscribed(moved, requestEpoch) : moved;
    }

    /** An unfinished revocation holds back a member's target, but not the loss of the topics that it has dropped. */
    private ModernMember<Uuid, ConsumerMetadata> revokeUnsubscribed(ModernMember<Uuid, ConsumerMetadata> member,
            int requestEpoch) {
        CurrentAssignment<Uuid> current = member.current();
        Assignment<Uuid> dropped = current.assigned().filter((topicId, partition) -> !isSubscribed(member, topicId));
        if (dropped.isEmpty()) {
            return member;
        }
        startRebalanceTimeout(member);
        return put(member.withCurrent(new CurrentAssignment<>(current.epoch(), requestEpoch, MemberState.UNREVOKED,
                current.assigned().minus(dropped), current.revoking().plus(dropped))));
    }

    private boolean isSubscribed(ModernMember<Uuid, ConsumerMetadata> member, Uuid topicId) {
        TopicImage topic = context.env().topics().topics().topic(topicId);
        return topic != null && group.subscriptions().includes(member.metadata().subscription(), topic.name());
    }

    @Override
    public void finish() {
        super.finish();
        Downgrade.scheduleIfAllowed(context, config, group, epochBefore, decision());
    }

    @Override
    protected long currentMetadataHash() {
        return group.currentMetadataHash(context.env().topics());
    }

    @Override
    protected int sessionTimeoutMs(ModernMember<Uuid, ConsumerMetadata> member) {
        ConsumerMetadata.Classic classic = member.metadata().classic();
        return classic != null ? classic.sessionTimeoutMs() : super.sessionTimeoutMs(member);
    }

    @Override
    protected String nameOf(Uuid topicId) {
        TopicImage topic = context.env().topics().topics().topic(topicId);
        return topic == null ? topicId.toString() : topic.name();
    }
}
