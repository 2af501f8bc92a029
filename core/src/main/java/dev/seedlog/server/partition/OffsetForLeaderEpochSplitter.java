package dev.seedlog.server.partition;

import dev.seedlog.server.service.TopicSplitter;
import dev.seedlog.wire.message.OffsetForLeaderEpochRequest;
import dev.seedlog.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import dev.seedlog.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import dev.seedlog.wire.message.OffsetForLeaderEpochResponse;
import dev.seedlog.wire.message.OffsetForLeaderEpochResponse.EpochEndOffset;
import dev.seedlog.wire.message.OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult;
import java.util.List;

/** Splits OffsetForLeaderEpoch over shards. */
final class OffsetForLeaderEpochSplitter extends TopicSplitter<OffsetForLeaderEpochRequest, OffsetForLeaderTopic,
        OffsetForLeaderPartition, OffsetForLeaderEpochResponse, OffsetForLeaderTopicResult, EpochEndOffset> {

    @Override
    protected List<OffsetForLeaderTopic> topics(OffsetForLeaderEpochRequest request) {
        return request.topics();
    }

    @Override
    protected String name(OffsetForLeaderTopic topic) {
        return topic.topic();
    }

    @Override
    protected List<OffsetForLeaderPartition> partitions(OffsetForLeaderTopic topic) {
        return topic.partitions();
    }

    @Override
    protected int index(OffsetForLeaderPartition partition) {
        return partition.partition();
    }

    @Override
    protected OffsetForLeaderTopic with(OffsetForLeaderTopic topic, List<OffsetForLeaderPartition> partitions) {
        return topic.toBuilder().partitions(partitions).build();
    }

    @Override
    protected OffsetForLeaderEpochRequest withTopics(OffsetForLeaderEpochRequest request,
                                                     List<OffsetForLeaderTopic> topics) {
        return request.toBuilder().topics(topics).build();
    }

    @Override
    protected List<OffsetForLeaderTopicResult> responseTopics(OffsetForLeaderEpochResponse response) {
        return response.topics();
    }

    @Override
    protected List<EpochEndOffset> responsePartitions(OffsetForLeaderTopicResult topic) {
        return topic.partitions();
    }

    @Override
    protected OffsetForLeaderTopicResult responseTopic(OffsetForLeaderTopicResult topic,
                                                       List<EpochEndOffset> partitions) {
        return topic.toBuilder().partitions(partitions).build();
    }

    @Override
    protected OffsetForLeaderEpochResponse response(List<OffsetForLeaderTopicResult> topics) {
        return OffsetForLeaderEpochResponse.builder().topics(topics).build();
    }
}
