package dev.seedlog.cli.admin;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.Cell;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Report;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.GroupCalls;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Describes a group with its members and its lag. */
@Command(name = "describe", description = {"Shows the members of a group, and its lag in each partition.",
    "The lag is the end offset of a partition minus the offset that the group has committed. It is unknown in a"
            + " partition without a committed offset. If a leader is unreachable, the command shows the rest and"
            + " fails."})
@Examples("seedlog group describe billing")
final class GroupDescribe extends ClientCommand {

    @Parameters(paramLabel = "GROUP", description = "The group id.")
    @LateInit
    private String groupId;

    @Override
    protected void run(ClientSession session) {
        Groups groups = new Groups(session);
        GroupCalls.Group group = groups.describe(groupId);
        // The end offsets are listed later, so that a busy group does not seem to be ahead of them.
        SortedMap<TopicPartition, Long> committed = groups.committedOffsets(groupId);
        if (group == null && committed.isEmpty()) {
            throw groups.notFound(groupId);
        }
        // A group of an unknown type, or one that was deleted a moment ago, shows only its offsets.
        List<GroupCalls.Member> members = group == null ? List.of() : group.members();
        Map<TopicPartition, String> owners = new TreeMap<>();
        members.forEach(member -> member.assignment().forEach(partition -> owners.put(partition, member.memberId())));
        SortedSet<TopicPartition> partitions = new TreeSet<>(committed.keySet());
        partitions.addAll(owners.keySet());
        EndOffsets ends = EndOffsets.of(session, partitions);
        partitions.removeIf(partition -> !committed.containsKey(partition) && !ends.exists(partition));

        Table table = new Table("TOPIC", "PARTITION", "OFFSET", "END OFFSET", "LAG", "MEMBER");
        long totalLag = 0;
        for (TopicPartition partition : partitions) {
            Long offset = committed.get(partition);
            Long end = ends.get(partition);
            Long lag = offset == null || end == null ? null : end - offset;
            totalLag += lag == null ? 0 : Math.max(0, lag);
            table.add(partition.topic(), partition.partition(), offset, end, lag, owners.get(partition));
        }
        print(report(group).field("TOTAL LAG", ends.failures().isEmpty() && !committed.isEmpty() ? totalLag : null)
                .table("MEMBERS", table(members, ends)).table("PARTITIONS", table));
        CommandFailure.throwAll(ends.failures());
    }

    private Report report(GroupCalls.@Nullable Group group) {
        Report report = new Report().field("GROUP", groupId).field("TYPE", group == null ? null : group.type())
                .field("STATE", group == null ? null : group.state())
                .field("ASSIGNOR", group == null ? null : Cell.noneIfEmpty(group.protocol()));
        return group == null || group.epoch() == null ? report
                : report.field("EPOCH", group.epoch()).field("TARGET EPOCH", group.targetEpoch());
    }

    /** Only the types of groups that have epochs or tasks get these columns. */
    private static Table table(List<GroupCalls.Member> members, EndOffsets ends) {
        List<String> headings = new ArrayList<>(List.of("MEMBER", "INSTANCE", "CLIENT", "HOST", "PARTITIONS"));
        if (members.stream().anyMatch(member -> member.epoch() != null)) {
            headings.add("EPOCH");
        }
        if (members.stream().anyMatch(member -> member.tasks() != null)) {
            headings.addAll(List.of("ACTIVE TASKS", "STANDBY TASKS"));
        }
        Table table = new Table(headings.toArray(String[]::new));
        for (GroupCalls.Member member : members) {
            GroupCalls.Tasks tasks = member.tasks();
            @Nullable Object[] row = {member.memberId(), member.instanceId(), Cell.noneIfEmpty(member.clientId()),
                member.host().replaceFirst("^/", ""), member.assignment().stream().filter(ends::exists).count(),
                member.epoch(), tasks == null ? null : tasks.active(), tasks == null ? null : tasks.standby()};
            table.add(Arrays.copyOf(row, headings.size()));
        }
        return table;
    }
}
