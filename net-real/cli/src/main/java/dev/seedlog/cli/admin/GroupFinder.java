package dev.seedlog.cli.admin;

import dev.seedlog.base.Spelling;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.ShareGroupCalls;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the groups of a cluster, whichever group protocol they use. */
final class GroupFinder {

    /** Before version 6 of DescribeGroups, a group that does not exist has this state. */
    private static final String DEAD = "Dead";

    private final ClientSession session;

    GroupFinder(ClientSession session) {
        this.session = session;
    }

    /** Asks each broker for the groups that it coordinates. The keys are broker ids. */
    SortedMap<Integer, Pending<List<GroupCalls.Listed>>> listByBroker() {
        SortedMap<Integer, Pending<List<GroupCalls.Listed>>> lists = new TreeMap<>();
        Brokers.addresses(session).forEach((id, address) -> lists.put(id,
                session.start("list the groups of broker " + id, GroupCalls.list(new AdminCall.BrokerAt(address)))));
        return lists;
    }

    /** Describes a group; null if there is no group with this id. */
    GroupCalls.@Nullable Group describe(String groupId) {
        for (AdminCall<GroupCalls.Group> call : List.of(GroupCalls.describe(groupId),
                GroupCalls.describeConsumerGroup(groupId), GroupCalls.describeStreamsGroup(groupId),
                ShareGroupCalls.describe(groupId))) {
            Pending<GroupCalls.Group> group = session.start("describe group '" + groupId + "'", call);
            if (group.error() != ErrorCode.GROUP_ID_NOT_FOUND && group.error() != ErrorCode.UNSUPPORTED_VERSION
                    && !group.get().state().equals(DEAD)) {
                return group.get();
            }
        }
        return null;
    }

    SortedMap<TopicPartition, Long> committedOffsets(String groupId) {
        return session.call("fetch the offsets of group '" + groupId + "'", GroupCalls.committedOffsets(groupId));
    }

    ShareGroupCalls.Offsets shareOffsets(String groupId) {
        return session.call("fetch the offsets of group '" + groupId + "'", ShareGroupCalls.offsets(groupId));
    }

    static boolean isShare(GroupCalls.Group group) {
        return group.type().equals("share");
    }

    /** The failure for a group that does not exist, with a similar name if there is one. */
    CommandFailure notFound(String groupId) {
        List<String> known = listByBroker().values().stream().filter(list -> list.error() == ErrorCode.NONE)
                .flatMap(list -> list.get().stream()).map(GroupCalls.Listed::groupId).toList();
        return CommandFailure.failed("there is no group '" + groupId + "'" + Spelling.hint(groupId, known));
    }
}
