package dev.seedlog.group.consumer;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.LoggedEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.classic.ClassicConversion;
import dev.seedlog.group.modern.ModernMember;
import dev.seedlog.machine.DecisionBuilder;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts a consumer group to a classic group when only classic protocol members remain. The conversion is written to
 * the log separately from the change that triggered it, such as removing a dead member, so a failed conversion cannot
 * block that change. If the conversion's records do not fit in one batch, the group remains a consumer group.
 *
 * <p>The new classic group starts with a rebalance, unless the only change was a static member (KIP-345) switching
 * protocols.
 */
final class Downgrade {

    private static final Logger LOG = LoggerFactory.getLogger(Downgrade.class);
    private static final long BACKOFF_NANOS = Nanos.ofMillis(10_000);

    /** Identifies the timer that triggers a group's downgrade. */
    private record DowngradeTimer(String groupId) implements Comparable<DowngradeTimer> {
        @Override
        public int compareTo(DowngradeTimer other) {
            return groupId.compareTo(other.groupId);
        }
    }

    private Downgrade() {
    }

    /** Schedules a downgrade after this decision. {@code epochBefore} is the group epoch before the decision. */
    static void scheduleIfAllowed(GroupContext context, ConsumerGroupConfig config, ConsumerGroup group,
            int epochBefore,
            DecisionBuilder<GroupRecord> decision) {
        String groupId = group.id();
        DowngradeTimer timer = new DowngradeTimer(groupId);
        if (isAllowed(context, config, group) && !context.timers().isRunning(timer)) {
            long nowNanos = decision.at().nowNanos();
            decision.change(() -> context.timers().startWithBackoff(timer, nowNanos, BACKOFF_NANOS, later -> {
                if (context.groups().find(groupId) instanceof ConsumerGroup found
                        && isAllowed(context, config, found)) {
                    convert(context, ConsumerDraft.of(context, config, groupId, later), epochBefore);
                }
            }));
        }
    }

    private static boolean isAllowed(GroupContext context, ConsumerGroupConfig config, ConsumerGroup group) {
        return group.hasOnlyClassicMembers() && group.size() <= context.config().maxSize()
                && config.migrationPolicy().allows(ConsumerGroupConfig.MigrationPolicy.DOWNGRADE);
    }

    /**
     * The members keep their current partitions, not their targets, which others may still own. The generation is the
     * highest of their epochs, so that members which are up to date can commit before they revoke.
     */
    private static void convert(GroupContext context, ConsumerDraft draft, int epochBefore) {
        ConsumerGroup group = draft.group();
        DecisionBuilder<GroupRecord> decision = draft.decision();
        List<ClassicConversion.Consumer> members = new ArrayList<>(group.size());
        int generation = 0;
        for (ModernMember<Uuid, ConsumerMetadata> member : group.members()) {
            ConsumerMetadata metadata = member.metadata();
            ConsumerMetadata.Classic classic = requireNonNull(metadata.classic());
            members.add(new ClassicConversion.Consumer(member.id(), metadata.instanceId(), metadata.client(),
                    metadata.rebalanceTimeoutMs(), classic.sessionTimeoutMs(), classic.protocols(),
                    EmbeddedAssignments.write(member.current().assigned(), classic.protocols().get(0),
                            context.env().topics().topics())));
            generation = Math.max(generation, member.current().epoch());
            draft.cancelTimers(member);
        }
        String protocol = requireNonNull(group.commonProtocol(members.get(0).protocols()));
        group.tombstones().forEach(decision::append);
        decision.requireOneBatch();
        ClassicConversion classic = new ClassicConversion(context);
        ClassicConversion.Generation last = new ClassicConversion.Generation(generation, protocol, members);
        draft.checkMetadata();
        if (group.epoch() == epochBefore && canContinue(group, protocol)) {
            classic.startStable(group.id(), last, group.subscriptions().topics().values(), decision);
        } else {
            classic.start(group.id(), last, group.reasons(), decision);
        }
        LoggedEvent event = new CoordinatorEvent.Converted(Subject.group(group.id()), "classic", group.size());
        decision.change(() -> context.env().probes().report(LOG, event));
    }

    /** Whether each member has its target, and was told the protocol of the classic group when it joined. */
    private static boolean canContinue(ConsumerGroup group, String protocol) {
        return !group.isTargetStale() && group.members().stream()
                .allMatch(member -> member.current().isReconciledTo(group.epoch())
                        && requireNonNull(member.metadata().classic()).protocols().get(0).name().equals(protocol));
    }
}
