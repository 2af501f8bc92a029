package dev.seedlog.client;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.message.DeleteGroupsRequest;
import dev.seedlog.wire.message.DeleteGroupsResponse;
import dev.seedlog.wire.message.DeleteGroupsResponse.DeletableGroupResult;
import dev.seedlog.wire.message.DescribeGroupsRequest;
import dev.seedlog.wire.message.DescribeGroupsResponse;
import dev.seedlog.wire.message.DescribeGroupsResponse.DescribedGroup;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.ListGroupsResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import dev.seedlog.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import dev.seedlog.wire.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import dev.seedlog.wire.message.OffsetDeleteRequest.OffsetDeleteRequestPartition;
import dev.seedlog.wire.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import dev.seedlog.wire.message.OffsetDeleteResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import dev.seedlog.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import dev.seedlog.wire.message.OffsetFetchResponse;
import dev.seedlog.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import dev.seedlog.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import dev.seedlog.wire.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Admin calls about consumer groups. */
public final class GroupCalls {

    private GroupCalls() {
    }

    /**
     * A member of a described group.
     *
     * @param memberId the member id
     * @param clientId the member's client id
     * @param assignment its partitions
     */
    public record Member(String memberId, String clientId, List<TopicPartition> assignment) {
    }

    /**
     * A described group.
     *
     * @param state the state's name, for example Stable; Dead if the group does not exist
     * @param protocol the selected assignor
     * @param members the members by id
     */
    public record Group(String groupId, String state, String protocol, List<Member> members) {
    }

    public static AdminCall<Group> describe(String groupId) {
        return new SimpleCall<>(Api.DESCRIBE_GROUPS, new AdminCall.CoordinatorOf(groupId),
                version -> DescribeGroupsRequest.builder().groups(List.of(groupId)).build(), (body, version) -> {
                    for (DescribedGroup group : DescribeGroupsResponse.read(body, version).groups()) {
                        return group.errorCode() == 0 ? AdminCall.Response.of(group(group))
                                : AdminCall.Response.failed(group.errorCode(), group.errorMessage());
                    }
                    throw nothing("DescribeGroups", groupId);
                });
    }

    private static Group group(DescribedGroup described) {
        List<Member> members = new ArrayList<>();
        boolean consumers = ConsumerProtocol.TYPE.equals(described.protocolType());
        for (DescribeGroupsResponse.DescribedGroupMember member : described.members()) {
            members.add(new Member(member.memberId(), member.clientId(), consumers
                    ? List.copyOf(ConsumerProtocol.assignment(member.memberAssignment())) : List.of()));
        }
        members.sort(Comparator.comparing(Member::memberId));
        return new Group(described.groupId(), described.groupState(), described.protocolData(), members);
    }

    /** The ids of the groups that a broker coordinates, sorted. */
    public static AdminCall<List<String>> list() {
        return new SimpleCall<>(Api.LIST_GROUPS, SimpleCall.ANY, version -> ListGroupsRequest.builder().build(),
                (body, version) -> {
                    ListGroupsResponse response = ListGroupsResponse.read(body, version);
                    return response.errorCode() != 0 ? AdminCall.Response.failed(response.errorCode(), null)
                            : AdminCall.Response.of(response.groups().stream()
                                    .map(ListGroupsResponse.ListedGroup::groupId).sorted().toList());
                });
    }

    /** Deletes an empty group with its committed offsets. */
    public static AdminCall<Void> delete(String groupId) {
        return new SimpleCall<>(Api.DELETE_GROUPS, new AdminCall.CoordinatorOf(groupId),
                version -> DeleteGroupsRequest.builder().groupsNames(List.of(groupId)).build(), (body, version) -> {
                    for (DeletableGroupResult result : DeleteGroupsResponse.read(body, version).results()) {
                        return AdminCall.Response.failed(result.errorCode(), null);
                    }
                    throw nothing("DeleteGroups", groupId);
                });
    }

    /** Deletes the committed offset of a partition. */
    public static AdminCall<Void> deleteOffset(String groupId, TopicPartition partition) {
        OffsetDeleteRequestTopic topic = OffsetDeleteRequestTopic.builder().name(partition.topic()).partitions(List.of(
                OffsetDeleteRequestPartition.builder().partitionIndex(partition.partition()).build())).build();
        return new SimpleCall<>(Api.OFFSET_DELETE, new AdminCall.CoordinatorOf(groupId),
                version -> OffsetDeleteRequest.builder().groupId(groupId).topics(List.of(topic)).build(),
                (body, version) -> {
                    OffsetDeleteResponse response = OffsetDeleteResponse.read(body, version);
                    if (response.errorCode() != 0) {
                        return AdminCall.Response.failed(response.errorCode(), null);
                    }
                    for (OffsetDeleteResponse.OffsetDeleteResponseTopic about : response.topics()) {
                        for (OffsetDeleteResponse.OffsetDeleteResponsePartition result : about.partitions()) {
                            return AdminCall.Response.failed(result.errorCode(), null);
                        }
                    }
                    throw nothing("OffsetDelete", groupId);
                });
    }

    /** Commits an offset for a group without members. It uses at most version 9, which has topic names. */
    public static AdminCall<Void> commitOffset(String groupId, TopicPartition partition, long offset) {
        OffsetCommitRequestTopic topic = OffsetCommitRequestTopic.builder().name(partition.topic()).partitions(List.of(
                OffsetCommitRequestPartition.builder().partitionIndex(partition.partition()).committedOffset(offset)
                        .build()))
                .build();
        return new SimpleCall<>(Api.OFFSET_COMMIT, new AdminCall.CoordinatorOf(groupId),
                version -> OffsetCommitRequest.builder().groupId(groupId).topics(List.of(topic)).build(),
                (body, version) -> {
                    for (OffsetCommitResponseTopic about : OffsetCommitResponse.read(body, version).topics()) {
                        for (OffsetCommitResponsePartition result : about.partitions()) {
                            return AdminCall.Response.failed(result.errorCode(), null);
                        }
                    }
                    throw nothing("OffsetCommit", groupId);
                });
    }

    /**
     * The committed offset of a partition; -1 if there is none. An open transaction that may change it is an error, as
     * for a consumer. It uses version 8 or higher.
     */
    public static AdminCall<Long> committedOffset(String groupId, TopicPartition partition, Uuid topicId) {
        OffsetFetchRequestTopics topic = OffsetFetchRequestTopics.builder().name(partition.topic()).topicId(topicId)
                .partitionIndexes(IntList.of(partition.partition())).build();
        OffsetFetchRequestGroup asked =
                OffsetFetchRequestGroup.builder().groupId(groupId).topics(List.of(topic)).build();
        return new SimpleCall<>(Api.OFFSET_FETCH, new AdminCall.CoordinatorOf(groupId),
                version -> OffsetFetchRequest.builder().requireStable(true).groups(List.of(asked)).build(),
                (body, version) -> {
                    for (OffsetFetchResponseGroup group : OffsetFetchResponse.read(body, version).groups()) {
                        if (group.errorCode() != 0) {
                            return AdminCall.Response.failed(group.errorCode(), null);
                        }
                        for (OffsetFetchResponseTopics about : group.topics()) {
                            for (OffsetFetchResponsePartitions result : about.partitions()) {
                                return result.errorCode() != 0 ? AdminCall.Response.failed(result.errorCode(), null)
                                        : AdminCall.Response.of(result.committedOffset());
                            }
                        }
                    }
                    throw nothing("OffsetFetch", groupId);
                });
    }

    private static WireFormatException nothing(String api, String about) {
        return new WireFormatException(api + "Response", 0, "no result for " + about);
    }
}
