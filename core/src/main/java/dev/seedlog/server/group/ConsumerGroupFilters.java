package dev.seedlog.server.group;

import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.service.Checks;
import dev.seedlog.server.service.ResponseFilter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ConsumerGroupDescribeRequest;
import dev.seedlog.wire.message.ConsumerGroupDescribeResponse;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.stream.Stream;

/** Authorizes the topics in ConsumerGroupHeartbeat requests and ConsumerGroupDescribe responses. */
final class ConsumerGroupFilters {

    /** DESCRIBE on each topic that a heartbeat names. The coordinator checks those that a pattern selects. */
    static final AccessFilter<ConsumerGroupHeartbeatRequest> HEARTBEAT = (context, request, access, next, failure) -> {
        if (GroupFilters.maySubscribe(access, request.subscribedTopicNames())) {
            next.handle(context, request);
        } else {
            context.respond(ConsumerGroupHeartbeatResponse.ofError(ErrorCode.TOPIC_AUTHORIZATION_FAILED));
        }
    };

    /** DESCRIBE on each assigned topic of a group, and the authorized operations on the group. */
    static final ResponseFilter<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> DESCRIBE =
            (access, response) -> response.toBuilder()
                    .groups(response.groups().stream().map(group -> visible(access, group)).toList()).build();

    private ConsumerGroupFilters() {
    }

    private static ConsumerGroupDescribeResponse.DescribedGroup visible(ClientAccess access,
            ConsumerGroupDescribeResponse.DescribedGroup group) {
        Stream<String> topics = group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .map(ConsumerGroupDescribeResponse.TopicPartitions::topicName);
        if (!GroupFilters.mayDescribeAll(access, topics)) {
            return ConsumerGroupHandlers.notDescribed(group.groupId(), GroupFilters.HIDDEN_TOPICS);
        }
        return group.toBuilder().authorizedOperations(
                Checks.operations(access, group.authorizedOperations(), ResourceType.GROUP, group.groupId())).build();
    }
}
