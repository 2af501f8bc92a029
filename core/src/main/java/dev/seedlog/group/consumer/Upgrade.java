package dev.seedlog.group.consumer;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.LoggedEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.group.Group;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.classic.ClassicConversion;
import dev.seedlog.group.classic.EmbeddedProtocol;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.group.modern.CurrentAssignment;
import dev.seedlog.group.modern.MemberState;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.group.modern.TargetEpoch;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.message.ConsumerProtocolAssignment;
import dev.seedlog.wire.message.ConsumerProtocolSubscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts a live classic group to a consumer group when the first member using the KIP-848 protocol joins. */
final class Upgrade {

    private static final Logger LOG = LoggerFactory.getLogger(Upgrade.class);

    private final GroupContext context;
    private final ConsumerGroupConfig config;
    private final ClassicConversion classic;

    Upgrade(GroupContext context, ConsumerGroupConfig config) {
        this.context = context;
        this.config = config;
        classic = new ClassicConversion(context);
    }

    /**
     * Starts the update for a joining member. The consumer group is created if necessary, and may replace a classic
     * group. Committed offsets are preserved.
     *
     * @throws RejectedException with GROUP_ID_NOT_FOUND if the group has another type and cannot be converted
     */
    ConsumerDraft groupToJoin(String groupId, DecisionBuilder<GroupRecord> decision) {
        Group known = context.groups().find(groupId);
        if (known != null && !ClassicConversion.isClassic(known)) {
            return ConsumerDraft.of(context, config, groupId, decision);
        }
        ConsumerDraft draft = new ConsumerDraft(context, config, new ConsumerGroup(groupId), decision);
        if (known != null) {
            ClassicConversion.Generation generation = classic.end(groupId, decision);
            if (!known.isEmpty()) {
                requireAllowed(known, generation);
                convert(generation, draft);
            }
        }
        return draft;
    }

    private void requireAllowed(Group group, ClassicConversion.Generation generation) {
        if (!config.migrationPolicy().allows(ConsumerGroupConfig.MigrationPolicy.UPGRADE)) {
            throw rejection(group, "group.consumer.migration.policy does not allow it");
        } else if (!group.isConsumerGroup()) {
            throw rejection(group, "its members are not consumers");
        } else if (generation.members().size() > config.maxSize()) {
            throw rejection(group, "it has more members than group.consumer.max.size");
        }
    }

    /**
     * A cooperative member keeps its partitions during a classic rebalance, when the group may no longer have its
     * assignment. So a member also owns what its last subscription claims, until it joins without that claim.
     */
    private void convert(ClassicConversion.Generation generation, ConsumerDraft draft) {
        ConsumerGroup group = draft.group();
        int epoch = Math.max(generation.id(), TargetEpoch.INITIAL.epoch());
        group.setEpoch(epoch, 0);
        group.setTargetEpoch(new TargetEpoch(epoch, 0));
        draft.raiseEpoch("upgraded from the classic protocol");
        try {
            generation.members().forEach(member -> add(member, generation.protocol(), epoch, draft));
            generation.members().forEach(member -> addClaims(member, generation.protocol(), draft));
        } catch (WireFormatException e) {
            throw rejection(group, "a subscription or an assignment is malformed");
        }
        draft.startTimers();
        draft.decision().requireOneBatch();
        LoggedEvent event = new CoordinatorEvent.Converted(Subject.group(group.id()), group.typeName(), group.size());
        draft.decision().change(() -> context.env().probes().report(LOG, event));
    }

    private void add(ClassicConversion.Consumer member, String protocol, int epoch, ConsumerDraft draft) {
        ConsumerProtocolAssignment assignment = EmbeddedProtocol.assignment(member.assignment());
        if (assignment.userData() != null && assignment.userData().lengthBytes() > 0) {
            throw rejection(draft.group(), "its assignor embeds data of its own. Switch to a built-in assignor first");
        }
        Assignment.Builder<Uuid> listed = Assignment.builder(0);
        assignment.assignedPartitions().forEach(
                topic -> EmbeddedAssignments.addExisting(listed, topic.topic(), topic.partitions(), topics()));
        ModernMember<Uuid, ConsumerMetadata> added = ModernMember.of(member.id(), draft.group().share(
                EmbeddedAssignments.metadata(member.instanceId(), member.client(), subscription(member, protocol),
                        member.rebalanceTimeoutMs(), null,
                        new ConsumerMetadata.Classic(member.sessionTimeoutMs(), member.protocols()))));
        Assignment<Uuid> assigned = unowned(listed.build(), added, draft.group());
        draft.put(added.withTarget(assigned).withCurrent(new CurrentAssignment<>(epoch, epoch, MemberState.STABLE,
                assigned.atEpoch(epoch), Assignment.empty())));
    }

    private void addClaims(ClassicConversion.Consumer consumer, String protocol, ConsumerDraft draft) {
        Assignment.Builder<Uuid> listed = Assignment.builder(0);
        subscription(consumer, protocol).ownedPartitions().forEach(
                topic -> EmbeddedAssignments.addExisting(listed, topic.topic(), topic.partitions(), topics()));
        ModernMember<Uuid, ConsumerMetadata> member = requireNonNull(draft.group().member(consumer.id()));
        CurrentAssignment<Uuid> current = member.current();
        Assignment<Uuid> claimed = unowned(listed.build(), member, draft.group()).atEpoch(current.epoch());
        draft.put(member.withCurrent(new CurrentAssignment<>(current.epoch(), current.previousEpoch(), current.state(),
                current.assigned().plus(claimed), current.revoking())));
    }

    private static Assignment<Uuid> unowned(Assignment<Uuid> partitions, ModernMember<Uuid, ConsumerMetadata> member,
            ConsumerGroup group) {
        return partitions.filter((topic, partition) -> !group.isUnreleased(member, topic, partition));
    }

    /** A member that has joined again may no longer support the protocol of the last generation. */
    private static ConsumerProtocolSubscription subscription(ClassicConversion.Consumer member, String protocol) {
        // SyncGroup needs the version of the first subscription, so that one must be valid too.
        ConsumerProtocolSubscription first = EmbeddedProtocol.subscription(member.protocols().get(0).metadata());
        return member.protocols().stream().filter(each -> each.name().equals(protocol)).findFirst()
                .map(each -> EmbeddedProtocol.subscription(each.metadata())).orElse(first);
    }

    private TopicsImage topics() {
        return context.env().topics().topics();
    }

    private static RejectedException rejection(Group group, String reason) {
        return new RejectedException(ErrorCode.GROUP_ID_NOT_FOUND,
                "Cannot upgrade classic group " + group.id() + " to consumer group because " + reason + ".");
    }
}
