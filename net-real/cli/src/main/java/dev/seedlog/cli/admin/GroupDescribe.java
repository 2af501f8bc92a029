package dev.seedlog.cli.admin;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.Cell;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.client.Table;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.GroupCalls;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Describes a group with its members and its lag. */
@Command(name = "describe", description = {"Shows the members of a group, and its lag in each partition.",
    "The lag is the end offset of a partition minus the offset that the group has committed. It is unknown in a"
            + " partition without a committed offset. If a leader is unreachable, the command shows the rest and"
            + " fails.",
    "In a share group, the start offset is the offset of the oldest unfinished record, and the lag is the number of"
            + " unfinished records."})
@Examples("seedlog group describe billing")
final class GroupDescribe extends ClientCommand {

    private static final int COMMON_COLUMNS = 5;

    @Parameters(paramLabel = "GROUP", description = "The group id.")
    @LateInit
    private String groupId;

    @Override
    protected void run(ClientSession session) {
        GroupFinder groups = new GroupFinder(session);
        GroupCalls.Group group = groups.describe(groupId);
        if (group != null && GroupFinder.isShare(group)) {
            ShareGroupReport share = ShareGroupReport.fetch(session, group);
            print(report(group).field("TOTAL LAG", share.totalLag())
                    .table("MEMBERS", table(group.members(), share.ends())).table("PARTITIONS", share.partitions()));
            CommandFailure.throwAll(share.failures());
            return;
        }
        // The end offsets are listed later, so that a busy group does not seem to be ahead of them.
        SortedMap<TopicPartition, Long> committed = groups.committedOffsets(groupId);
        if (group == null && committed.isEmpty()) {
            throw groups.notFound(groupId);
        }
        // A group of an unknown type, or one that was deleted a moment ago, shows only its offsets.
        List<GroupCalls.Member> members = group == null ? List.of() : group.members();
        Map<TopicPartition, String> owners = holders(members, GroupCalls.Member::assignment);
        Map<TopicPartition, String> targets = holders(members, GroupCalls.Member::target);
        SortedSet<TopicPartition> partitions = new TreeSet<>(committed.keySet());
        partitions.addAll(owners.keySet());
        partitions.addAll(targets.keySet());
        ListedEndOffsets ends = ListedEndOffsets.of(session, partitions);
        partitions.removeIf(partition -> !committed.containsKey(partition) && !ends.exists(partition));

        String[] headings = {"TOPIC", "PARTITION", "OFFSET", "END OFFSET", "LAG", "MEMBER", "TARGET MEMBER"};
        int columns = headings.length - (members.stream().anyMatch(member -> member.target() != null) ? 0 : 1);
        Table table = new Table(Arrays.copyOf(headings, columns));
        long totalLag = 0;
        for (TopicPartition partition : partitions) {
            Long offset = committed.get(partition);
            Long end = ends.get(partition);
            Long lag = offset == null || end == null ? null : end - offset;
            totalLag += lag == null ? 0 : Math.max(0, lag);
            @Nullable Object[] row = {partition.topic(), partition.partition(), offset, end, lag, owners.get(partition),
                targets.get(partition)};
            table.add(Arrays.copyOf(row, columns));
        }
        print(report(group).field("TOTAL LAG", ends.failures().isEmpty() && !committed.isEmpty() ? totalLag : null)
                .table("MEMBERS", table(members, ends)).table("PARTITIONS", table));
        CommandFailure.throwAll(ends.failures());
    }

    private ObjectDescription report(GroupCalls.@Nullable Group group) {
        ObjectDescription report =
                new ObjectDescription().field("GROUP", groupId).field("TYPE", group == null ? null : group.type())
                        .field("STATE", group == null ? null : group.state())
                        .field("ASSIGNOR", group == null ? null : Cell.noneIfEmpty(group.protocol()));
        return group == null || group.epoch() == null ? report
                : report.field("EPOCH", group.epoch()).field("TARGET EPOCH", group.targetEpoch());
    }

    private static Map<TopicPartition, String> holders(List<GroupCalls.Member> members,
            Function<GroupCalls.Member, @Nullable List<TopicPartition>> partitionsOf) {
        Map<TopicPartition, String> holders = new TreeMap<>();
        for (GroupCalls.Member member : members) {
            List<TopicPartition> partitions = partitionsOf.apply(member);
            if (partitions != null) {
                partitions.forEach(partition -> holders.put(partition, member.memberId()));
            }
        }
        return holders;
    }

    /** A column after the fifth is shown only if the type of the group has values for it. */
    private static Table table(List<GroupCalls.Member> members, ListedEndOffsets ends) {
        List<String> headings = List.of("MEMBER", "INSTANCE", "CLIENT", "HOST", "PARTITIONS", "TARGET PARTITIONS",
                "EPOCH", "PROTOCOL", "ACTIVE TASKS", "STANDBY TASKS");
        List<@Nullable Object[]> rows = members.stream().map(member -> row(member, ends)).toList();
        List<Integer> shown = IntStream.range(0, headings.size())
                .filter(column -> column < COMMON_COLUMNS || rows.stream().anyMatch(row -> row[column] != null))
                .boxed().toList();
        Table table = new Table(shown.stream().map(headings::get).toArray(String[]::new));
        rows.forEach(row -> table.add(shown.stream().<@Nullable Object>map(column -> row[column]).toArray()));
        return table;
    }

    private static @Nullable Object[] row(GroupCalls.Member member, ListedEndOffsets ends) {
        GroupCalls.Tasks tasks = member.tasks();
        List<TopicPartition> target = member.target();
        return new @Nullable Object[] {member.memberId(), member.instanceId(), Cell.noneIfEmpty(member.client().id()),
            member.client().host().replaceFirst("^/", ""), member.assignment().stream().filter(ends::exists).count(),
            target == null ? null : target.stream().filter(ends::exists).count(), member.epoch(), member.protocol(),
            tasks == null ? null : tasks.active(), tasks == null ? null : tasks.standby()};
    }
}
