package dev.seedlog.server.group;

import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestHandler;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.pipeline.FailureResponse;
import dev.seedlog.server.pipeline.PartialRequest;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.service.Checks;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import dev.seedlog.wire.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import dev.seedlog.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import dev.seedlog.wire.message.OffsetFetchResponse;
import dev.seedlog.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import dev.seedlog.wire.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import dev.seedlog.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import dev.seedlog.wire.message.OffsetFetchResponse.OffsetFetchResponseTopic;
import dev.seedlog.wire.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes the topics in OffsetFetch, each of which requires DESCRIBE. A request for all topics returns only the
 * authorized topics. Requests before version 8 contain a single group.
 */
public final class OffsetFetchFilter implements AccessFilter<OffsetFetchRequest> {

    private static final short FIRST_VERSION_OF_MANY = 8;

    @Override
    public void handle(RequestContext context, OffsetFetchRequest request, ClientAccess access,
            RequestHandler<OffsetFetchRequest> next, FailureResponse<OffsetFetchRequest> failure) {
        if (context.version() < FIRST_VERSION_OF_MANY) {
            ofOne(context, request, access, next);
        } else {
            ofMany(context, request, access, next);
        }
    }

    private static boolean isAllowed(ClientAccess access, @Nullable String name) {
        return Checks.topic(access, AclOperation.DESCRIBE, name) == ErrorCode.NONE;
    }

    private static boolean isVisible(ClientAccess access, @Nullable String name) {
        return name == null || access.has(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
    }

    private static void ofOne(RequestContext context, OffsetFetchRequest request, ClientAccess access,
            RequestHandler<OffsetFetchRequest> next) {
        if (request.topics() == null) {
            PartialRequest
                    .<OffsetFetchRequest,
                            OffsetFetchResponse>handle(
                                    context, request, next, response -> response.toBuilder()
                                            .topics(response.topics().stream()
                                                    .filter(topic -> isVisible(access, topic.name())).toList())
                                            .build());
            return;
        }
        List<OffsetFetchRequestTopic> allowed = new ArrayList<>();
        List<OffsetFetchResponseTopic> denied = new ArrayList<>();
        for (OffsetFetchRequestTopic topic : request.topics()) {
            if (isAllowed(access, topic.name())) {
                allowed.add(topic);
            } else {
                denied.add(OffsetFetchResponseTopic.builder().name(topic.name())
                        .partitions(each(topic.partitionIndexes())).build());
            }
        }
        if (denied.isEmpty()) {
            next.handle(context, request);
        } else {
            PartialRequest.<OffsetFetchRequest, OffsetFetchResponse>handle(context,
                    request.toBuilder().topics(allowed).build(), next,
                    response -> response.toBuilder().topics(joined(response.topics(), denied)).build());
        }
    }

    private static List<OffsetFetchResponsePartition> each(IntList partitions) {
        List<OffsetFetchResponsePartition> errors = new ArrayList<>(partitions.size());
        for (int i = 0; i < partitions.size(); i++) {
            errors.add(OffsetFetchResponsePartition.builder().partitionIndex(partitions.getInt(i)).committedOffset(-1)
                    .committedLeaderEpoch(-1).metadata("").errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                    .build());
        }
        return errors;
    }

    private static <T> List<T> joined(List<T> some, List<T> others) {
        List<T> all = new ArrayList<>(some);
        all.addAll(others);
        return all;
    }

    private static void ofMany(RequestContext context, OffsetFetchRequest request, ClientAccess access,
            RequestHandler<OffsetFetchRequest> next) {
        List<OffsetFetchRequestGroup> groups = new ArrayList<>(request.groups().size());
        List<List<OffsetFetchResponseTopics>> denied = new ArrayList<>(request.groups().size());
        for (OffsetFetchRequestGroup group : request.groups()) {
            List<OffsetFetchResponseTopics> errors = new ArrayList<>(0);
            groups.add(group.topics() == null ? group
                    : group.toBuilder().topics(allowed(access, group.topics(), errors)).build());
            denied.add(errors);
        }
        PartialRequest.<OffsetFetchRequest, OffsetFetchResponse>handle(context,
                request.toBuilder().groups(groups).build(), next, response -> {
                    List<OffsetFetchResponseGroup> results = new ArrayList<>(response.groups().size());
                    for (int i = 0; i < response.groups().size(); i++) {
                        results.add(result(access, response.groups().get(i), denied.get(i)));
                    }
                    return response.toBuilder().groups(results).build();
                });
    }

    private static List<OffsetFetchRequestTopics> allowed(ClientAccess access, List<OffsetFetchRequestTopics> topics,
            List<OffsetFetchResponseTopics> errors) {
        List<OffsetFetchRequestTopics> allowed = new ArrayList<>(topics.size());
        for (OffsetFetchRequestTopics topic : topics) {
            if (isAllowed(access, access.nameOf(topic.topicId(), topic.name()))) {
                allowed.add(topic);
            } else {
                List<OffsetFetchResponsePartitions> partitions = new ArrayList<>();
                for (OffsetFetchResponsePartition error : each(topic.partitionIndexes())) {
                    partitions.add(OffsetFetchResponsePartitions.builder().partitionIndex(error.partitionIndex())
                            .committedOffset(error.committedOffset()).committedLeaderEpoch(error.committedLeaderEpoch())
                            .metadata(error.metadata()).errorCode(error.errorCode()).build());
                }
                errors.add(OffsetFetchResponseTopics.builder().name(topic.name()).topicId(topic.topicId())
                        .partitions(partitions).build());
            }
        }
        return allowed;
    }

    /** Without an error of the group, all topics that were allowed are in its response, or all that are visible. */
    private static OffsetFetchResponseGroup result(ClientAccess access, OffsetFetchResponseGroup group,
            List<OffsetFetchResponseTopics> denied) {
        if (group.errorCode() != ErrorCode.NONE.code()) {
            return group;
        }
        List<OffsetFetchResponseTopics> visible = group.topics().stream()
                .filter(topic -> isVisible(access, access.nameOf(topic.topicId(), topic.name()))).toList();
        return group.toBuilder().topics(joined(visible, denied)).build();
    }
}
