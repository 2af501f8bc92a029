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
import dev.seedlog.server.service.ResultCollector;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles OffsetFetch, versions 1 to 10. From version 2, a null topic list requests all topics. Later versions add the
 * option to require stable offsets (v7, KIP-447), multiple groups per request (v8, KIP-709) and topic ids (v10,
 * KIP-848).
 */
public final class OffsetFetchHandler {

    private static final short FIRST_VERSION_WITH_ERROR = 2;
    private static final short FIRST_VERSION_OF_MANY = 8;
    private static final short FIRST_VERSION_BY_ID = 10;
    private static final long NO_OFFSET = -1;
    private static final int NO_EPOCH = -1;

    private final CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators;
    private final MetadataView metadata;

    public OffsetFetchHandler(CoordinatorRuntime<GroupRecord, GroupStateMachine> coordinators, MetadataView metadata) {
        this.coordinators = coordinators;
        this.metadata = metadata;
    }

    void handle(RequestContext context, OffsetFetchRequest request) {
        if (context.version() < FIRST_VERSION_OF_MANY) {
            OffsetFetchRequest.OffsetFetchRequestGroup group = onlyGroup(request);
            fetch(identified(group), request.requireStable(), context.guard(new Reply<>() {
                @Override
                public void respond(OffsetFetchResponse.OffsetFetchResponseGroup response) {
                    context.respond(ofOnlyGroup(response));
                }

                @Override
                public void reject(Rejection rejection) {
                    boolean hasError = context.version() >= FIRST_VERSION_WITH_ERROR;
                    context.respond(hasError ? ofOnlyGroup(rejected(group, rejection))
                            : ofOnlyGroup(rejectedEach(group, error(rejection))));
                }
            }));
            return;
        }
        boolean byId = context.version() >= FIRST_VERSION_BY_ID;
        ResultCollector<OffsetFetchResponse.OffsetFetchResponseGroup> responses = new ResultCollector<>(context,
                groups -> context.respond(OffsetFetchResponse.builder().groups(groups).build()));
        for (OffsetFetchRequest.OffsetFetchRequestGroup group : request.groups()) {
            Reply<OffsetFetchResponse.OffsetFetchResponseGroup> reply =
                    responses.next(rejection -> rejected(group, rejection));
            if (byId) {
                fetchById(context, group, request.requireStable(), reply);
            } else {
                fetch(identified(group), request.requireStable(), reply);
            }
        }
        responses.allAsked();
    }

    private void fetch(OffsetFetchRequest.OffsetFetchRequestGroup group, boolean requireStable,
            Reply<OffsetFetchResponse.OffsetFetchResponseGroup> reply) {
        if (requireStable) {
            coordinators.submitLatestRead(group.groupId(), groups -> groups.fetch(group, true),
                    GroupRecord.noOp(group.groupId()), reply);
        } else {
            coordinators.submit(group.groupId(), groups -> groups.fetch(group, false), reply);
        }
    }

    /** Adds the current ids of the topics to a result. */
    private OffsetFetchRequest.OffsetFetchRequestGroup identified(OffsetFetchRequest.OffsetFetchRequestGroup group) {
        if (group.topics() == null) {
            return group;
        }
        TopicsImage topics = metadata.image().topics();
        List<OffsetFetchRequest.OffsetFetchRequestTopics> identified = new ArrayList<>(group.topics().size());
        for (OffsetFetchRequest.OffsetFetchRequestTopics asked : group.topics()) {
            TopicImage topic = topics.topic(asked.name());
            identified.add(topic == null ? asked : asked.toBuilder().topicId(topic.id()).build());
        }
        return group.toBuilder().topics(identified).build();
    }

    /** Fetches by the current names of the topics. The response has their ids. */
    private void fetchById(RequestContext context, OffsetFetchRequest.OffsetFetchRequestGroup group,
            boolean requireStable, Reply<OffsetFetchResponse.OffsetFetchResponseGroup> reply) {
        TopicsImage topics = metadata.image().topics();
        List<OffsetFetchResponse.OffsetFetchResponseTopics> unknown = new ArrayList<>();
        OffsetFetchRequest.OffsetFetchRequestGroup named = group;
        if (group.topics() != null) {
            List<OffsetFetchRequest.OffsetFetchRequestTopics> known = new ArrayList<>();
            for (OffsetFetchRequest.OffsetFetchRequestTopics asked : group.topics()) {
                TopicImage topic = topics.topic(asked.topicId());
                if (topic == null) {
                    unknown.add(rejected(asked, ErrorCode.UNKNOWN_TOPIC_ID));
                } else {
                    known.add(asked.toBuilder().name(topic.name()).build());
                }
            }
            named = group.toBuilder().topics(known).build();
        }
        fetch(named, requireStable, context.guard(new Reply<>() {
            @Override
            public void respond(OffsetFetchResponse.OffsetFetchResponseGroup response) {
                List<OffsetFetchResponse.OffsetFetchResponseTopics> all = new ArrayList<>(unknown);
                for (OffsetFetchResponse.OffsetFetchResponseTopics each : response.topics()) {
                    TopicImage topic = topics.topic(each.name());
                    // The offsets of a deleted topic have no id for the response.
                    if (topic != null) {
                        all.add(each.toBuilder().topicId(topic.id()).build());
                    }
                }
                reply.respond(response.toBuilder().topics(all).build());
            }

            @Override
            public void reject(Rejection rejection) {
                reply.reject(rejection);
            }
        }));
    }

    private static OffsetFetchRequest.OffsetFetchRequestGroup onlyGroup(OffsetFetchRequest request) {
        List<OffsetFetchRequest.OffsetFetchRequestTopics> topics = null;
        if (request.topics() != null) {
            topics = new ArrayList<>(request.topics().size());
            for (OffsetFetchRequest.OffsetFetchRequestTopic topic : request.topics()) {
                topics.add(OffsetFetchRequest.OffsetFetchRequestTopics.builder().name(topic.name())
                        .partitionIndexes(topic.partitionIndexes()).build());
            }
        }
        return OffsetFetchRequest.OffsetFetchRequestGroup.builder().groupId(request.groupId()).topics(topics).build();
    }

    private static OffsetFetchResponse ofOnlyGroup(OffsetFetchResponse.OffsetFetchResponseGroup group) {
        List<OffsetFetchResponse.OffsetFetchResponseTopic> topics = new ArrayList<>(group.topics().size());
        for (OffsetFetchResponse.OffsetFetchResponseTopics topic : group.topics()) {
            List<OffsetFetchResponse.OffsetFetchResponsePartition> partitions = new ArrayList<>();
            for (OffsetFetchResponse.OffsetFetchResponsePartitions each : topic.partitions()) {
                partitions.add(OffsetFetchResponse.OffsetFetchResponsePartition.builder()
                        .partitionIndex(each.partitionIndex()).committedOffset(each.committedOffset())
                        .committedLeaderEpoch(each.committedLeaderEpoch()).metadata(each.metadata())
                        .errorCode(each.errorCode()).build());
            }
            topics.add(OffsetFetchResponse.OffsetFetchResponseTopic.builder().name(topic.name())
                    .partitions(partitions).build());
        }
        return OffsetFetchResponse.builder().errorCode(group.errorCode()).topics(topics).build();
    }

    private static OffsetFetchResponse.OffsetFetchResponseGroup rejected(
            OffsetFetchRequest.OffsetFetchRequestGroup group, Rejection rejection) {
        return OffsetFetchResponse.OffsetFetchResponseGroup.builder().groupId(group.groupId())
                .errorCode(error(rejection).code()).build();
    }

    /** Requests before version 2 have no top-level error, so each partition gets it. */
    private static OffsetFetchResponse.OffsetFetchResponseGroup rejectedEach(
            OffsetFetchRequest.OffsetFetchRequestGroup group, ErrorCode error) {
        List<OffsetFetchResponse.OffsetFetchResponseTopics> topics = new ArrayList<>();
        requireNonNull(group.topics()).forEach(topic -> topics.add(rejected(topic, error)));
        return OffsetFetchResponse.OffsetFetchResponseGroup.builder().groupId(group.groupId()).topics(topics).build();
    }

    private static OffsetFetchResponse.OffsetFetchResponseTopics rejected(
            OffsetFetchRequest.OffsetFetchRequestTopics topic, ErrorCode error) {
        List<OffsetFetchResponse.OffsetFetchResponsePartitions> partitions = new ArrayList<>();
        for (int i = 0; i < topic.partitionIndexes().size(); i++) {
            partitions.add(OffsetFetchResponse.OffsetFetchResponsePartitions.builder()
                    .partitionIndex(topic.partitionIndexes().getInt(i)).committedOffset(NO_OFFSET)
                    .committedLeaderEpoch(NO_EPOCH).metadata("").errorCode(error.code()).build());
        }
        return OffsetFetchResponse.OffsetFetchResponseTopics.builder().name(topic.name()).topicId(topic.topicId())
                .partitions(partitions).build();
    }

    /**
     * Clients do not handle COORDINATOR_NOT_AVAILABLE in this response. NOT_COORDINATOR makes them search the
     * coordinator and retry.
     */
    private static ErrorCode error(Rejection rejection) {
        return rejection.error() == ErrorCode.COORDINATOR_NOT_AVAILABLE ? ErrorCode.NOT_COORDINATOR : rejection.error();
    }

    /** The response if the entire request fails. */
    static @Nullable WireMessage failed(OffsetFetchRequest request, short version, ErrorCode error) {
        if (version < FIRST_VERSION_WITH_ERROR) {
            return requireNonNull(request.topics()).isEmpty() ? null
                    : ofOnlyGroup(rejectedEach(onlyGroup(request), error));
        }
        return version < FIRST_VERSION_OF_MANY ? OffsetFetchResponse.ofError(error)
                : OffsetFetchResponse.builder()
                        .groups(request.groups().stream()
                                .map(group -> OffsetFetchResponse.OffsetFetchResponseGroup.builder()
                                        .groupId(group.groupId())
                                        .errorCode(error.code()).build())
                                .toList())
                        .build();
    }
}
