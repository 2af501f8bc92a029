package dev.seedlog.server.group;

import static java.util.Objects.requireNonNull;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.service.CommandReplies;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import dev.seedlog.wire.message.OffsetDeleteResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Handles OffsetDelete, version 0 (KIP-496): deletes the committed offsets of topics that the group no longer
 * subscribes to.
 */
public final class OffsetDeleteHandler {

    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators;
    private final MetadataView metadata;

    public OffsetDeleteHandler(CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators, MetadataView metadata) {
        this.coordinators = coordinators;
        this.metadata = metadata;
    }

    void handle(RequestContext context, OffsetDeleteRequest request) {
        Reply<OffsetDeleteResponse> rejecting = CommandReplies.of(context,
                rejection -> OffsetDeleteResponse.ofError(rejection.error()));
        if (request.groupId().isEmpty()) {
            rejecting.reject(Rejection.of(ErrorCode.INVALID_GROUP_ID));
            return;
        }
        Map<String, List<OffsetDeleteResponse.OffsetDeleteResponsePartition>> results = new LinkedHashMap<>();
        OffsetDeleteRequest existing = sort(request, results);
        coordinators.submit(request.groupId(), groups -> groups.deleteOffsets(existing), context.guard(new Reply<>() {
            @Override
            public void respond(OffsetDeleteResponse response) {
                response.topics()
                        .forEach(topic -> requireNonNull(results.get(topic.name())).addAll(topic.partitions()));
                context.respond(response.toBuilder().topics(topics(results)).build());
            }

            @Override
            public void reject(Rejection rejection) {
                rejecting.reject(rejection);
            }
        }));
    }

    /** The request without partitions that do not exist. Their errors are added to {@code results}. */
    private OffsetDeleteRequest sort(OffsetDeleteRequest request,
            Map<String, List<OffsetDeleteResponse.OffsetDeleteResponsePartition>> results) {
        List<OffsetDeleteRequest.OffsetDeleteRequestTopic> existing = new ArrayList<>();
        for (OffsetDeleteRequest.OffsetDeleteRequestTopic asked : request.topics()) {
            TopicImage topic = metadata.image().topics().topic(asked.name());
            List<OffsetDeleteRequest.OffsetDeleteRequestPartition> known = new ArrayList<>();
            var ofTopic = results.computeIfAbsent(asked.name(), name -> new ArrayList<>());
            for (OffsetDeleteRequest.OffsetDeleteRequestPartition partition : asked.partitions()) {
                if (topic != null && topic.partition(partition.partitionIndex()) != null) {
                    known.add(partition);
                } else {
                    ofTopic.add(OffsetDeleteResponse.OffsetDeleteResponsePartition.builder()
                            .partitionIndex(partition.partitionIndex())
                            .errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()).build());
                }
            }
            if (!known.isEmpty()) {
                existing.add(asked.toBuilder().partitions(known).build());
            }
        }
        return request.toBuilder().topics(existing).build();
    }

    private static List<OffsetDeleteResponse.OffsetDeleteResponseTopic> topics(
            Map<String, List<OffsetDeleteResponse.OffsetDeleteResponsePartition>> results) {
        List<OffsetDeleteResponse.OffsetDeleteResponseTopic> topics = new ArrayList<>(results.size());
        results.forEach((name, partitions) -> topics.add(OffsetDeleteResponse.OffsetDeleteResponseTopic.builder()
                .name(name).partitions(partitions).build()));
        return topics;
    }
}
