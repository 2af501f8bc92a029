package dev.seedlog.group.offsets;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.group.GroupConfig;
import dev.seedlog.group.GroupCoordinatorMetrics;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the records and the response for an OffsetCommit request. The caller has already validated the member. */
public final class OffsetCommit {

    private static final long NO_RETENTION = -1;

    private final GroupConfig config;
    private final GroupCoordinatorMetrics metrics;

    /** Uses the limits of a configuration. */
    public OffsetCommit(GroupConfig config, GroupCoordinatorMetrics metrics) {
        this.config = config;
        this.metrics = metrics;
    }

    /**
     * Decides on a commit for existing topics.
     *
     * @param producer the producer if the commit belongs to a transaction, otherwise null
     */
    public Decision<GroupRecord, OffsetCommitResponse> decide(OffsetCommitRequest request,
            @Nullable ProducerIdAndEpoch producer,
            DecisionBuilder<GroupRecord> decision) {
        List<OffsetCommitResponse.OffsetCommitResponseTopic> topics = new ArrayList<>(request.topics().size());
        // Each record repeats the group id, so a repeated partition would cost far more than it does in the request.
        Map<TopicPartition, GroupRecord> records = new LinkedHashMap<>();
        for (OffsetCommitRequest.OffsetCommitRequestTopic topic : request.topics()) {
            List<OffsetCommitResponse.OffsetCommitResponsePartition> partitions = new ArrayList<>();
            for (OffsetCommitRequest.OffsetCommitRequestPartition partition : topic.partitions()) {
                // The metadata of an offset is limited to offset.metadata.max.bytes.
                boolean tooLarge = length(partition.committedMetadata()) > config.offsetMetadataMaxBytes();
                if (!tooLarge) {
                    records.put(new TopicPartition(topic.name(), partition.partitionIndex()),
                            OffsetStore.record(request.groupId(), topic.name(), partition.partitionIndex(),
                                    offset(request, topic.topicId(), partition, decision.at())).in(producer));
                }
                ErrorCode error = tooLarge ? ErrorCode.OFFSET_METADATA_TOO_LARGE : ErrorCode.NONE;
                partitions.add(OffsetCommitResponse.OffsetCommitResponsePartition.builder()
                        .partitionIndex(partition.partitionIndex()).errorCode(error.code()).build());
            }
            topics.add(OffsetCommitResponse.OffsetCommitResponseTopic.builder().name(topic.name())
                    .topicId(topic.topicId()).partitions(partitions).build());
        }
        records.values().forEach(decision::append);
        decision.change(() -> metrics.offsetsCommitted(records.size()));
        return decision.splittable(OffsetCommitResponse.builder().topics(topics).build());
    }

    private static CommittedOffset offset(OffsetCommitRequest request, Uuid topicId,
            OffsetCommitRequest.OffsetCommitRequestPartition partition,
            DecisionPoint at) {
        long now = at.epochMillis();
        String metadata = partition.committedMetadata() == null ? "" : partition.committedMetadata();
        long expiry = request.retentionTimeMs() == NO_RETENTION
                ? CommittedOffset.NO_EXPIRY : now + request.retentionTimeMs();
        return new CommittedOffset(partition.committedOffset(), partition.committedLeaderEpoch(), metadata, now,
                expiry, topicId);
    }

    /** The length in characters, as Kafka counts it despite the configuration's name. */
    private static int length(@Nullable String metadata) {
        return metadata == null ? 0 : metadata.length();
    }
}
