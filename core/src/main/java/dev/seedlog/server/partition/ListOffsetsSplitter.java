package dev.seedlog.server.partition;

import dev.seedlog.server.service.TopicSplitter;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import dev.seedlog.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import dev.seedlog.wire.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import java.util.List;

/** Splits ListOffsets over shards. */
final class ListOffsetsSplitter extends TopicSplitter<ListOffsetsRequest, ListOffsetsTopic, ListOffsetsPartition,
        ListOffsetsResponse, ListOffsetsTopicResponse, ListOffsetsPartitionResponse> {

    @Override
    protected List<ListOffsetsTopic> topics(ListOffsetsRequest request) {
        return request.topics();
    }

    @Override
    protected String name(ListOffsetsTopic topic) {
        return topic.name();
    }

    @Override
    protected List<ListOffsetsPartition> partitions(ListOffsetsTopic topic) {
        return topic.partitions();
    }

    @Override
    protected int index(ListOffsetsPartition partition) {
        return partition.partitionIndex();
    }

    @Override
    protected ListOffsetsTopic with(ListOffsetsTopic topic, List<ListOffsetsPartition> partitions) {
        return topic.toBuilder().partitions(partitions).build();
    }

    @Override
    protected ListOffsetsRequest withTopics(ListOffsetsRequest request, List<ListOffsetsTopic> topics) {
        return request.toBuilder().topics(topics).build();
    }

    @Override
    protected List<ListOffsetsTopicResponse> responseTopics(ListOffsetsResponse response) {
        return response.topics();
    }

    @Override
    protected List<ListOffsetsPartitionResponse> responsePartitions(ListOffsetsTopicResponse topic) {
        return topic.partitions();
    }

    @Override
    protected ListOffsetsTopicResponse responseTopic(ListOffsetsTopicResponse topic,
                                                     List<ListOffsetsPartitionResponse> partitions) {
        return topic.toBuilder().partitions(partitions).build();
    }

    @Override
    protected ListOffsetsResponse response(List<ListOffsetsTopicResponse> topics) {
        return ListOffsetsResponse.builder().topics(topics).build();
    }
}
