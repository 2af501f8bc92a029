package dev.seedlog.server.group;

import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.service.Checks;
import dev.seedlog.server.service.ItemFilter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import dev.seedlog.wire.message.OffsetDeleteResponse;
import dev.seedlog.wire.message.TxnOffsetCommitRequest;
import dev.seedlog.wire.message.TxnOffsetCommitResponse;

/** Authorization filters for committing and deleting offsets, which require READ on each topic. */
public final class OffsetFilters {

    private static final AccessFilter<OffsetDeleteRequest> TOPICS_OF_DELETE = new ItemFilter<>(
            OffsetDeleteRequest::topics, (request, topics) -> request.toBuilder().topics(topics).build(),
            (access, request, topic) -> Checks.topic(access, AclOperation.READ, topic.name()),
            OffsetDeleteResponse::topics, (response, topics) -> response.toBuilder().topics(topics).build());

    /** OffsetCommit. */
    public static final AccessFilter<OffsetCommitRequest> COMMIT = new ItemFilter<>(OffsetCommitRequest::topics,
            (request, topics) -> request.toBuilder().topics(topics).build(),
            (access, request, topic) -> Checks.topic(access, AclOperation.READ,
                    access.nameOf(topic.topicId(), topic.name())),
            OffsetCommitResponse::topics, (response, topics) -> response.toBuilder().topics(topics).build());

    /** TxnOffsetCommit. */
    public static final AccessFilter<TxnOffsetCommitRequest> COMMIT_IN_TRANSACTION = new ItemFilter<>(
            TxnOffsetCommitRequest::topics, (request, topics) -> request.toBuilder().topics(topics).build(),
            (access, request, topic) -> Checks.topic(access, AclOperation.READ,
                    access.nameOf(topic.topicId(), topic.name())),
            TxnOffsetCommitResponse::topics, (response, topics) -> response.toBuilder().topics(topics).build());

    /** OffsetDelete. Denied topics have an error for each partition. */
    public static final AccessFilter<OffsetDeleteRequest> DELETE = (context, request, access, next,
            failure) -> TOPICS_OF_DELETE.handle(context, request, access, next, OffsetFilters::notDeleted);

    private OffsetFilters() {
    }

    private static OffsetDeleteResponse notDeleted(OffsetDeleteRequest request, short version, ErrorCode error) {
        return OffsetDeleteResponse.builder().topics(request.topics().stream()
                .map(topic -> OffsetDeleteResponse.OffsetDeleteResponseTopic.builder().name(topic.name())
                        .partitions(topic.partitions().stream()
                                .map(partition -> OffsetDeleteResponse.OffsetDeleteResponsePartition.builder()
                                        .partitionIndex(partition.partitionIndex()).errorCode(error.code()).build())
                                .toList())
                        .build())
                .toList()).build();
    }
}
