package dev.seedlog.server.audit;

import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.wire.message.AlterShareGroupOffsetsRequest;
import dev.seedlog.wire.message.AlterShareGroupOffsetsResponse;
import dev.seedlog.wire.message.DeleteGroupsRequest;
import dev.seedlog.wire.message.DeleteGroupsResponse;
import dev.seedlog.wire.message.DeleteShareGroupOffsetsRequest;
import dev.seedlog.wire.message.DeleteShareGroupOffsetsResponse;
import dev.seedlog.wire.message.LeaveGroupRequest;
import dev.seedlog.wire.message.LeaveGroupResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import dev.seedlog.wire.message.OffsetDeleteResponse;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Audit rules for the APIs that administer groups and their offsets. */
final class GroupAuditRules {

    private GroupAuditRules() {
    }

    static AuditRule<DeleteGroupsRequest, DeleteGroupsResponse> deleteGroups() {
        return new AuditRule<>((request, access) -> request.groupsNames().stream()
                .map(group -> AuditedChange.of("GROUP", group, Stream::empty)),
                (response, result) -> response.results()
                        .forEach(each -> result.accept(each.groupId(), each)));
    }

    static AuditRule<OffsetDeleteRequest, OffsetDeleteResponse> offsetDelete() {
        return new AuditRule<>((request, access) -> request.topics().stream()
                .map(topic -> offsets(request.groupId(), topic.name(),
                        () -> topic.partitions().stream().map(each -> "partition=" + each.partitionIndex()))),
                (response, result) -> response.topics()
                        .forEach(each -> result.accept(each.name(), each)));
    }

    /** Audits commits from outside the group, which is how tools reset offsets. */
    static AuditRule<OffsetCommitRequest, OffsetCommitResponse> offsetCommit() {
        return new AuditRule<>((request, access) -> request.generationIdOrMemberEpoch() >= 0 ? Stream.empty()
                : Stream.of(AuditedChange.of("GROUP", request.groupId(), () -> commits(request, access))));
    }

    static AuditRule<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> alterShareGroupOffsets() {
        return new AuditRule<>((request, access) -> request.topics().stream()
                .map(topic -> offsets(request.groupId(), topic.topicName(), () -> topic.partitions().stream()
                        .map(each -> "partition=" + each.partitionIndex() + " offset=" + each.startOffset()))),
                (response, result) -> response.responses()
                        .forEach(each -> result.accept(each.topicName(), each)));
    }

    static AuditRule<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> deleteShareGroupOffsets() {
        return new AuditRule<>((request, access) -> request.topics().stream()
                .map(topic -> offsets(request.groupId(), topic.topicName(), Stream::empty)),
                (response, result) -> response.responses()
                        .forEach(each -> result.accept(each.topicName(), each)));
    }

    /** Audits member removals. Kafka's admin client identifies a member by instance id, or gives a default reason. */
    static AuditRule<LeaveGroupRequest, LeaveGroupResponse> leaveGroup() {
        return new AuditRule<>((request, access) -> request.members().stream()
                .filter(each -> each.memberId().isEmpty() || String.valueOf(each.reason()).contains("by an admin"))
                .map(each -> member(each.memberId(), each.groupInstanceId()))
                .map(member -> group(request.groupId(), member, () -> Stream.of(member))),
                (response, result) -> response.members()
                        .forEach(each -> result.accept(member(each.memberId(), each.groupInstanceId()), each)));
    }

    private static String member(String memberId, @Nullable String instanceId) {
        return instanceId == null ? "memberId=" + memberId : "instanceId=" + instanceId;
    }

    private static Stream<String> commits(OffsetCommitRequest request, ClientAccess access) {
        return request.topics().stream().flatMap(topic -> topic.partitions().stream()
                .limit(PendingAudit.DETAILS_PER_EVENT)
                .map(each -> "topic=" + access.nameOf(topic.topicId(), topic.name()) + " partition="
                        + each.partitionIndex() + " offset=" + each.committedOffset()));
    }

    private static AuditedChange offsets(String groupId, String topic, Supplier<Stream<String>> partitions) {
        return group(groupId, topic, () -> Stream.concat(Stream.of("topic=" + topic), partitions.get()));
    }

    private static AuditedChange group(String groupId, String key, Supplier<Stream<String>> details) {
        return AuditedChange.of("GROUP", groupId, details).withKey(key);
    }
}
