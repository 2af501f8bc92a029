package dev.seedlog.server.group;

import static java.util.Objects.requireNonNull;

import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.service.Checks;
import dev.seedlog.server.service.ResponseFilter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.StreamsGroupDescribeRequest;
import dev.seedlog.wire.message.StreamsGroupDescribeResponse;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest;
import dev.seedlog.wire.message.StreamsGroupHeartbeatResponse;
import java.util.stream.Stream;

/** Authorization filters for the streams group APIs, which require DESCRIBE on every topic in the topology. */
final class StreamsGroupFilters {

    static final AccessFilter<StreamsGroupHeartbeatRequest> HEARTBEAT = (context, request, access, next, failure) -> {
        if (GroupFilters.mayDescribeAll(access, topicsOf(request))) {
            next.handle(context, request);
        } else {
            context.respond(StreamsGroupHeartbeatResponse.ofError(ErrorCode.TOPIC_AUTHORIZATION_FAILED));
        }
    };

    /** It also sets the authorized operations on each group. */
    static final ResponseFilter<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse> DESCRIBE =
            (access, response) -> response.toBuilder()
                    .groups(response.groups().stream().map(group -> visible(access, group)).toList()).build();

    private StreamsGroupFilters() {
    }

    /** All topics that the topology of a request names, if it has one. */
    static Stream<String> topicsOf(StreamsGroupHeartbeatRequest request) {
        return Stream.ofNullable(request.topology()).flatMap(topology -> topology.subtopologies().stream())
                .flatMap(each -> Stream.concat(
                        Stream.concat(each.sourceTopics().stream(), each.repartitionSinkTopics().stream()),
                        Stream.concat(each.repartitionSourceTopics().stream(), each.stateChangelogTopics().stream())
                                .map(StreamsGroupHeartbeatRequest.TopicInfo::name)));
    }

    private static StreamsGroupDescribeResponse.DescribedGroup visible(ClientAccess access,
            StreamsGroupDescribeResponse.DescribedGroup group) {
        Stream<String> topics = Stream.ofNullable(group.topology())
                .flatMap(topology -> requireNonNull(topology.subtopologies()).stream())
                .flatMap(each -> Stream.concat(
                        Stream.concat(each.sourceTopics().stream(), each.repartitionSinkTopics().stream()),
                        Stream.concat(each.repartitionSourceTopics().stream(), each.stateChangelogTopics().stream())
                                .map(StreamsGroupDescribeResponse.TopicInfo::name)));
        if (!GroupFilters.mayDescribeAll(access, topics)) {
            return StreamsGroupHandlers.notDescribed(group.groupId(),
                    new Rejection(ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                            "The described group uses topics that the client is not authorized to describe."));
        }
        return group.toBuilder().authorizedOperations(
                Checks.operations(access, group.authorizedOperations(), ResourceType.GROUP, group.groupId())).build();
    }
}
