package dev.seedlog.server.partition;

import dev.seedlog.server.service.TopicSplitter;
import dev.seedlog.wire.message.DescribeProducersRequest;
import dev.seedlog.wire.message.DescribeProducersRequest.TopicRequest;
import dev.seedlog.wire.message.DescribeProducersResponse;
import dev.seedlog.wire.message.DescribeProducersResponse.PartitionResponse;
import dev.seedlog.wire.message.DescribeProducersResponse.TopicResponse;
import java.util.List;

/** Splits DescribeProducers over shards. */
final class DescribeProducersSplitter extends TopicSplitter<DescribeProducersRequest, TopicRequest, Integer,
        DescribeProducersResponse, TopicResponse, PartitionResponse> {

    @Override
    protected List<TopicRequest> topics(DescribeProducersRequest request) {
        return request.topics();
    }

    @Override
    protected String name(TopicRequest topic) {
        return topic.name();
    }

    @Override
    protected List<Integer> partitions(TopicRequest topic) {
        return topic.partitionIndexes();
    }

    @Override
    protected int index(Integer partition) {
        return partition;
    }

    @Override
    protected TopicRequest with(TopicRequest topic, List<Integer> partitions) {
        return topic.toBuilder().partitionIndexes(partitions).build();
    }

    @Override
    protected DescribeProducersRequest withTopics(DescribeProducersRequest request, List<TopicRequest> topics) {
        return request.toBuilder().topics(topics).build();
    }

    @Override
    protected List<TopicResponse> responseTopics(DescribeProducersResponse response) {
        return response.topics();
    }

    @Override
    protected List<PartitionResponse> responsePartitions(TopicResponse topic) {
        return topic.partitions();
    }

    @Override
    protected TopicResponse responseTopic(TopicResponse topic,
                                          List<PartitionResponse> partitions) {
        return topic.toBuilder().partitions(partitions).build();
    }

    @Override
    protected DescribeProducersResponse response(List<TopicResponse> topics) {
        return DescribeProducersResponse.builder().topics(topics).build();
    }
}
