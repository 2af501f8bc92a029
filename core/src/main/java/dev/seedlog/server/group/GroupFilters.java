package dev.seedlog.server.group;

import dev.seedlog.group.modern.HeartbeatRules;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.service.Checks;
import dev.seedlog.server.service.ResponseFilter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeGroupsRequest;
import dev.seedlog.wire.message.DescribeGroupsResponse;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.ListGroupsResponse;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Authorization filters for ListGroups and DescribeGroups, and topic checks that the other group APIs share. */
public final class GroupFilters {

    /** DESCRIBE on the cluster, to list all groups, or on each group. */
    public static final ResponseFilter<ListGroupsRequest,
            ListGroupsResponse> LIST = (access, response) -> access.allowsClusterWide(AclOperation.DESCRIBE) ? response
                    : response.toBuilder()
                            .groups(response.groups().stream().filter(
                                    group -> access.has(AclOperation.DESCRIBE, ResourceType.GROUP, group.groupId()))
                                    .toList())
                            .build();

    /** The authorized operations on each group. */
    public static final ResponseFilter<DescribeGroupsRequest, DescribeGroupsResponse> OPERATIONS =
            (access, response) -> response.toBuilder()
                    .groups(response.groups().stream()
                            .map(group -> group.toBuilder()
                                    .authorizedOperations(Checks.operations(access, group.authorizedOperations(),
                                            ResourceType.GROUP, group.groupId()))
                                    .build())
                            .toList())
                    .build();

    /** The error in place of a group's description that would reveal topics. */
    static final Rejection HIDDEN_TOPICS = new Rejection(ErrorCode.TOPIC_AUTHORIZATION_FAILED,
            "The group has described topic(s) that the client is not authorized to describe.");

    private GroupFilters() {
    }

    /** Whether a client has DESCRIBE on the topics that a heartbeat names, if any. */
    static boolean maySubscribe(ClientAccess access, @Nullable List<String> topics) {
        // The coordinator rejects a longer list, so its checks would be wasted.
        return topics == null || topics.size() > HeartbeatRules.MAX_SUBSCRIBED_TOPICS
                || mayDescribeAll(access, topics.stream());
    }

    /** Whether a client has DESCRIBE on all topics. The first denial is logged. */
    static boolean mayDescribeAll(ClientAccess access, Stream<String> topics) {
        return topics.distinct().allMatch(topic -> access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
    }
}
