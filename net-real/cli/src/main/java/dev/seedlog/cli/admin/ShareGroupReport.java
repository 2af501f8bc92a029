package dev.seedlog.cli.admin;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Table;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.ShareGroupCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a share group, as {@code group describe} shows them.
 *
 * @param totalLag null if a lag could not be fetched, or if the group has not started reading any partition
 * @param failures the reasons for values that are missing
 */
record ShareGroupReport(Table partitions, ListedEndOffsets ends, @Nullable Long totalLag,
        List<CommandFailure> failures) {

    static ShareGroupReport fetch(ClientSession session, GroupCalls.Group group) {
        ShareGroupCalls.Offsets offsets = new GroupFinder(session).shareOffsets(group.groupId());
        SortedMap<TopicPartition, Integer> memberCounts = new TreeMap<>();
        offsets.progress().keySet().forEach(partition -> memberCounts.put(partition, 0));
        offsets.errors().keySet().forEach(partition -> memberCounts.put(partition, 0));
        group.members()
                .forEach(member -> member.assignment().forEach(each -> memberCounts.merge(each, 1, Integer::sum)));
        ListedEndOffsets ends = ListedEndOffsets.of(session, memberCounts.keySet());

        Table table = new Table("TOPIC", "PARTITION", "START OFFSET", "END OFFSET", "LAG", "MEMBERS");
        memberCounts.forEach((partition, members) -> {
            ShareGroupCalls.Progress progress = offsets.progress().get(partition);
            table.add(partition.topic(), partition.partition(), progress == null ? null : known(progress.startOffset()),
                    ends.get(partition), progress == null ? null : known(progress.lag()), members);
        });
        List<CommandFailure> failures = new ArrayList<>(ends.failures());
        offsets.errors().entrySet().stream().limit(1).forEach(first -> failures.add(CommandFailure.failed(
                "cannot get the start offset and the lag of " + first.getKey()
                        + (offsets.errors().size() == 1 ? "" : " and " + (offsets.errors().size() - 1) + " more") + " ("
                        + first.getValue() + ")")));
        Long totalLag = offsets.progress().values().stream().map(ShareGroupCalls.Progress::lag).filter(lag -> lag >= 0)
                .reduce(Long::sum).orElse(null);
        return new ShareGroupReport(table, ends, failures.isEmpty() ? totalLag : null, failures);
    }

    private static @Nullable Long known(long value) {
        return value < 0 ? null : value;
    }
}
