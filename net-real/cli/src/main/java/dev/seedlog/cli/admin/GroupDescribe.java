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
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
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
        // Groups of other protocols, such as streams groups (KIP-1071), show only their offsets.
        List<GroupCalls.Member> members = group == null ? List.of() : group.members();
        Map<TopicPartition, String> owners = new TreeMap<>();
        members.forEach(member -> member.assignment().forEach(partition -> owners.put(partition, member.memberId())));
        SortedSet<TopicPartition> partitions = new TreeSet<>(committed.keySet());
        partitions.addAll(owners.keySet());
        EndOffsets ends = EndOffsets.of(session, partitions);

        Table table = new Table("TOPIC", "PARTITION", "OFFSET", "END OFFSET", "LAG", "MEMBER");
        long totalLag = 0;
        for (TopicPartition partition : partitions) {
            Long offset = committed.get(partition);
            Long end = ends.get(partition);
            Long lag = offset == null || end == null ? null : end - offset;
            totalLag += lag == null ? 0 : Math.max(0, lag);
            table.add(partition.topic(), partition.partition(), offset, end, lag, owners.get(partition));
        }
        print(new Report().field("GROUP", groupId).field("STATE", group == null ? null : group.state())
                .field("ASSIGNOR", group == null ? null : Cell.noneIfEmpty(group.protocol()))
                .field("TOTAL LAG", ends.failures().isEmpty() && !committed.isEmpty() ? totalLag : null)
                .table("MEMBERS", table(members)).table("PARTITIONS", table));
        CommandFailure.throwAll(ends.failures());
    }

    private static Table table(List<GroupCalls.Member> members) {
        Table table = new Table("MEMBER", "INSTANCE", "CLIENT", "HOST", "PARTITIONS");
        members.forEach(member -> table.add(member.memberId(), member.instanceId(), Cell.noneIfEmpty(member.clientId()),
                member.host().replaceFirst("^/", ""), member.assignment().size()));
        return table;
    }
}
