package dev.seedlog.group.classic;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.Group;
import dev.seedlog.group.GroupContext;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.GroupStore;
import dev.seedlog.group.RebalanceReasons;
import dev.seedlog.group.TopicTracker;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Handles the classic group's part in an online protocol migration. An upgrade dissolves a classic group that has live
 * members, and a downgrade creates a classic group from existing members.
 */
public final class ClassicConversion {

    private final GroupStore groups;
    private final TopicTracker topics;
    private final Rebalance rebalance;

    /**
     * One generation of a classic consumer group, in the form that is handed over during a protocol migration.
     *
     * @param protocol the name of the assignor selected for the generation
     */
    public record Generation(int id, String protocol, List<Consumer> members) {
    }

    /**
     * A member of a generation.
     *
     * @param assignment in the format of {@link EmbeddedProtocol}; empty if the member has none
     */
    public record Consumer(String id, @Nullable String instanceId, ClientIdentity client, int rebalanceTimeoutMs,
            int sessionTimeoutMs, List<Protocol> protocols, BufferSlice assignment) {
    }

    public ClassicConversion(GroupContext context) {
        groups = context.groups();
        topics = context.env().topics();
        rebalance = new Rebalance(context.config(), groups, context.timers(), context.env().probes());
    }

    public static boolean isClassic(Group group) {
        return group instanceof ClassicGroup;
    }

    /**
     * Ends a classic group of consumers. Its waiting requests get REBALANCE_IN_PROGRESS, so that their members join the
     * group that replaces it. Members that were never in a generation own nothing, and are left out of the result.
     */
    public Generation end(String groupId, DecisionBuilder<GroupRecord> decision) {
        ClassicGroup group = ClassicGroup.require(groups, groupId);
        rebalance.abandon(group, decision);
        group.tombstones().forEach(decision::append);
        List<Consumer> members = group.members().stream().filter(member -> member.progress() != Member.Progress.NEW)
                .map(member -> new Consumer(member.id(), member.instanceId(), member.client(),
                        member.rebalanceTimeoutMs(), member.sessionTimeoutMs(), member.protocols(),
                        member.assignment()))
                .toList();
        return new Generation(group.generation(), requireNonNullElse(group.protocol(), ""), members);
    }

    /**
     * Starts a classic group of consumers with a rebalance. Its record names no leader, so the next coordinator repeats
     * a rebalance that a failover interrupts.
     *
     * @param reasons the changes of the old group that no rebalance has logged yet
     */
    public void start(String groupId, Generation generation, RebalanceReasons reasons,
            DecisionBuilder<GroupRecord> decision) {
        rebalance.resume(create(groupId, generation, reasons, decision), decision);
    }

    /**
     * Starts a classic group of consumers that keep their partitions. No member knows the topics of the others before
     * the next rebalance, so the coordinator starts that when a topic changes, or after a failover.
     *
     * @param subscribed the topics of all members; the collection must not change
     */
    public void startStable(String groupId, Generation generation, Collection<String> subscribed,
            DecisionBuilder<GroupRecord> decision) {
        long hash = topics.hash(subscribed);
        rebalance.resumeStable(create(groupId, generation, RebalanceReasons.NONE, decision),
                () -> topics.hash(subscribed) != hash, decision);
    }

    private ClassicGroup create(String groupId, Generation generation, RebalanceReasons reasons,
            DecisionBuilder<GroupRecord> decision) {
        ClassicGroup group = new ClassicGroup(groupId, decision.at().epochMillis());
        Map<String, BufferSlice> assignments = new LinkedHashMap<>();
        for (Consumer consumer : generation.members()) {
            group.add(new Member(consumer.id(), consumer.instanceId(), consumer.client(), new Member.Settings(
                    consumer.rebalanceTimeoutMs(), consumer.sessionTimeoutMs(), consumer.protocols())),
                    EmbeddedProtocol.TYPE);
            assignments.put(consumer.id(), consumer.assignment());
        }
        group.resumeWithoutLeader(generation.id(), generation.protocol());
        group.setReasons(reasons);
        GroupRecord record = group.toRecord(assignments, decision.at().epochMillis());
        group.install((GroupMetadataValue) requireNonNull(record.value()));
        decision.append(record);
        groups.putWithRecords(group, decision);
        return group;
    }
}
