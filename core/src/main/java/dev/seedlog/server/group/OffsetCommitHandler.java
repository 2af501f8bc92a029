package dev.seedlog.server.group;

import static java.util.Objects.requireNonNull;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles OffsetCommit, versions 2 to 10. Up to version 4, a request can specify its own retention time. Later versions
 * add leader epochs (v6, KIP-320), static members (v7, KIP-345) and topic ids (v10, KIP-848).
 */
public final class OffsetCommitHandler {

    private static final short FIRST_VERSION_BY_ID = 10;

    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators;
    private final MetadataView metadata;

    public OffsetCommitHandler(CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators, MetadataView metadata) {
        this.coordinators = coordinators;
        this.metadata = metadata;
    }

    void handle(RequestContext context, OffsetCommitRequest request) {
        commit(context, metadata, request, context.version() >= FIRST_VERSION_BY_ID, context::respond,
                (existing, reply) -> coordinators.submit(request.groupId(),
                        groups -> groups.commit(existing, context.version()).by(context.client().user()), reply));
    }

    /**
     * Commits the offsets of existing partitions and adds errors for the others.
     *
     * @param respond receives the complete response
     * @param coordinator commits the offsets of existing partitions
     */
    static void commit(RequestContext context, MetadataView metadata, OffsetCommitRequest request, boolean byId,
            Consumer<OffsetCommitResponse> respond,
            BiConsumer<OffsetCommitRequest, Reply<OffsetCommitResponse>> coordinator) {
        Sorted sorted = new Sorted(metadata.image().topics(), request, byId);
        if (sorted.known.isEmpty()) {
            respond.accept(sorted.respond(List.of()));
            return;
        }
        OffsetCommitRequest existing = request.toBuilder().topics(sorted.known).build();
        coordinator.accept(existing, context.guard(new Reply<>() {
            @Override
            public void respond(OffsetCommitResponse response) {
                respond.accept(sorted.respond(response.topics()));
            }

            @Override
            public void reject(Rejection rejection) {
                respond(rejected(existing, rejection.error()));
            }
        }));
    }

    private static OffsetCommitResponse rejected(OffsetCommitRequest request, ErrorCode error) {
        List<OffsetCommitResponse.OffsetCommitResponseTopic> topics = new ArrayList<>(request.topics().size());
        for (OffsetCommitRequest.OffsetCommitRequestTopic topic : request.topics()) {
            List<OffsetCommitResponse.OffsetCommitResponsePartition> partitions = new ArrayList<>();
            for (OffsetCommitRequest.OffsetCommitRequestPartition partition : topic.partitions()) {
                partitions.add(result(partition.partitionIndex(), error));
            }
            topics.add(responded(topic, partitions));
        }
        return OffsetCommitResponse.builder().topics(topics).build();
    }

    private static OffsetCommitResponse.OffsetCommitResponsePartition result(int partition, ErrorCode error) {
        return OffsetCommitResponse.OffsetCommitResponsePartition.builder().partitionIndex(partition)
                .errorCode(error.code()).build();
    }

    private static OffsetCommitResponse.OffsetCommitResponseTopic responded(
            OffsetCommitRequest.OffsetCommitRequestTopic asked,
            List<OffsetCommitResponse.OffsetCommitResponsePartition> partitions) {
        return OffsetCommitResponse.OffsetCommitResponseTopic.builder().name(asked.name()).topicId(asked.topicId())
                .partitions(partitions).build();
    }

    /** Separates a request's existing partitions from its unknown partitions, which get an error. */
    private static final class Sorted {
        private final OffsetCommitRequest request;
        private final List<OffsetCommitRequest.OffsetCommitRequestTopic> known = new ArrayList<>();
        /** For each topic of the request its index in {@code known}; -1 if no partition of it exists. */
        private final List<Integer> places = new ArrayList<>();
        private final List<List<OffsetCommitResponse.OffsetCommitResponsePartition>> errors = new ArrayList<>();

        private Sorted(TopicsImage topics, OffsetCommitRequest request, boolean byId) {
            this.request = request;
            for (OffsetCommitRequest.OffsetCommitRequestTopic asked : request.topics()) {
                TopicImage topic = byId ? topics.topic(asked.topicId()) : topics.topic(asked.name());
                ErrorCode error = topic == null && byId
                        ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
                sort(topic, asked, error);
            }
        }

        private void sort(@Nullable TopicImage topic, OffsetCommitRequest.OffsetCommitRequestTopic asked,
                ErrorCode error) {
            List<OffsetCommitRequest.OffsetCommitRequestPartition> existing = new ArrayList<>();
            List<OffsetCommitResponse.OffsetCommitResponsePartition> missing = new ArrayList<>();
            for (OffsetCommitRequest.OffsetCommitRequestPartition partition : asked.partitions()) {
                if (topic != null && topic.partition(partition.partitionIndex()) != null) {
                    existing.add(partition);
                } else {
                    missing.add(result(partition.partitionIndex(), error));
                }
            }
            places.add(existing.isEmpty() ? -1 : known.size());
            if (!existing.isEmpty()) {
                known.add(asked.toBuilder().name(requireNonNull(topic).name()).topicId(topic.id()).partitions(existing)
                        .build());
            }
            errors.add(missing);
        }

        /** The complete response in the order of the request. */
        private OffsetCommitResponse respond(List<OffsetCommitResponse.OffsetCommitResponseTopic> committed) {
            List<OffsetCommitResponse.OffsetCommitResponseTopic> topics = new ArrayList<>(request.topics().size());
            for (int i = 0; i < request.topics().size(); i++) {
                List<OffsetCommitResponse.OffsetCommitResponsePartition> partitions = new ArrayList<>(errors.get(i));
                if (places.get(i) >= 0) {
                    partitions.addAll(committed.get(places.get(i)).partitions());
                }
                topics.add(responded(request.topics().get(i), partitions));
            }
            return OffsetCommitResponse.builder().topics(topics).build();
        }
    }

    /** The response if the entire request fails. */
    static WireMessage failed(OffsetCommitRequest request, short version, ErrorCode error) {
        List<OffsetCommitResponse.OffsetCommitResponseTopic> topics = new ArrayList<>();
        for (OffsetCommitRequest.OffsetCommitRequestTopic topic : request.topics()) {
            topics.add(OffsetCommitResponse.OffsetCommitResponseTopic.builder().name(topic.name())
                    .topicId(topic.topicId())
                    .partitions(topic.partitions().stream()
                            .map(partition -> OffsetCommitResponse.OffsetCommitResponsePartition.builder()
                                    .partitionIndex(partition.partitionIndex()).errorCode(error.code()).build())
                            .toList())
                    .build());
        }
        return OffsetCommitResponse.builder().topics(topics).build();
    }
}
