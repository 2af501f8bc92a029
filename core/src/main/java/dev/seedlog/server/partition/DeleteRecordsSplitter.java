package dev.seedlog.server.partition;

import dev.seedlog.server.service.TopicSplitter;
import dev.seedlog.wire.message.DeleteRecordsRequest;
import dev.seedlog.wire.message.DeleteRecordsRequest.DeleteRecordsPartition;
import dev.seedlog.wire.message.DeleteRecordsRequest.DeleteRecordsTopic;
import dev.seedlog.wire.message.DeleteRecordsResponse;
import dev.seedlog.wire.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import dev.seedlog.wire.message.DeleteRecordsResponse.DeleteRecordsTopicResult;
import java.util.List;

/** Splits DeleteRecords over shards. */
final class DeleteRecordsSplitter extends TopicSplitter<DeleteRecordsRequest, DeleteRecordsTopic,
        DeleteRecordsPartition, DeleteRecordsResponse, DeleteRecordsTopicResult, DeleteRecordsPartitionResult> {

    @Override
    protected List<DeleteRecordsTopic> topics(DeleteRecordsRequest request) {
        return request.topics();
    }

    @Override
    protected String name(DeleteRecordsTopic topic) {
        return topic.name();
    }

    @Override
    protected List<DeleteRecordsPartition> partitions(DeleteRecordsTopic topic) {
        return topic.partitions();
    }

    @Override
    protected int index(DeleteRecordsPartition partition) {
        return partition.partitionIndex();
    }

    @Override
    protected DeleteRecordsTopic with(DeleteRecordsTopic topic, List<DeleteRecordsPartition> partitions) {
        return topic.toBuilder().partitions(partitions).build();
    }

    @Override
    protected DeleteRecordsRequest withTopics(DeleteRecordsRequest request, List<DeleteRecordsTopic> topics) {
        return request.toBuilder().topics(topics).build();
    }

    @Override
    protected List<DeleteRecordsTopicResult> responseTopics(DeleteRecordsResponse response) {
        return response.topics();
    }

    @Override
    protected List<DeleteRecordsPartitionResult> responsePartitions(DeleteRecordsTopicResult topic) {
        return topic.partitions();
    }

    @Override
    protected DeleteRecordsTopicResult responseTopic(DeleteRecordsTopicResult topic,
                                                     List<DeleteRecordsPartitionResult> partitions) {
        return topic.toBuilder().partitions(partitions).build();
    }

    @Override
    protected DeleteRecordsResponse response(List<DeleteRecordsTopicResult> topics) {
        return DeleteRecordsResponse.builder().topics(topics).build();
    }
}
