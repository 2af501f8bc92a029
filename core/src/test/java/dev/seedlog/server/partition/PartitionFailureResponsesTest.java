package dev.seedlog.server.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.server.service.FailureResponses;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.DeleteRecordsRequest;
import dev.seedlog.wire.message.DescribeLogDirsRequest;
import dev.seedlog.wire.message.DescribeProducersRequest;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.OffsetForLeaderEpochRequest;
import dev.seedlog.wire.message.ProduceRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionFailureResponsesTest {

    @Test
    void everyVersionWithAnErrorFieldReturnsTheError() {
        FailureResponses all = new FailureResponses();
        all.add(Api.FETCH, FetchHandler::failed, FetchRequest.builder().build());
        all.add(Api.DESCRIBE_LOG_DIRS, DescribeLogDirsHandler::failed, DescribeLogDirsRequest.builder().build());
        all.add(Api.PRODUCE, ProduceHandler::failed, produce((short) -1));
        all.add(Api.LIST_OFFSETS, ListOffsetsHandler::failed, ListOffsetsRequest.builder().topics(List.of(
                ListOffsetsRequest.ListOffsetsTopic.builder().name("t").partitions(List.of(
                        ListOffsetsRequest.ListOffsetsPartition.builder().build())).build()))
                .build());
        all.add(Api.OFFSET_FOR_LEADER_EPOCH, OffsetForLeaderEpochHandler::failed,
                OffsetForLeaderEpochRequest.builder().topics(List.of(
                        OffsetForLeaderEpochRequest.OffsetForLeaderTopic.builder().topic("t").partitions(List.of(
                                OffsetForLeaderEpochRequest.OffsetForLeaderPartition.builder().build())).build()))
                        .build());
        all.add(Api.DELETE_RECORDS, DeleteRecordsHandler::failed, DeleteRecordsRequest.builder().topics(List.of(
                DeleteRecordsRequest.DeleteRecordsTopic.builder().name("t").partitions(List.of(
                        DeleteRecordsRequest.DeleteRecordsPartition.builder().build())).build()))
                .build());
        all.add(Api.DESCRIBE_PRODUCERS, DescribeProducersHandler::failed,
                DescribeProducersRequest.builder().topics(List.of(
                        DescribeProducersRequest.TopicRequest.builder().name("t").partitionIndexes(IntList.of(0))
                                .build()))
                        .build());

        assertEquals(List.of("FETCH 4", "FETCH 5", "FETCH 6", "DESCRIBE_LOG_DIRS 1", "DESCRIBE_LOG_DIRS 2"),
                all.check());
    }

    @Test
    void aProduceThatWantsNoResponseGetsNone() {
        assertEquals(null, ProduceHandler.failed(produce((short) 0), Api.PRODUCE.highestVersion(),
                ErrorCode.UNKNOWN_SERVER_ERROR));
    }

    private static ProduceRequest produce(short acks) {
        return ProduceRequest.builder().acks(acks).topicData(List.of(ProduceRequest.TopicProduceData.builder().name("t")
                .partitionData(List.of(ProduceRequest.PartitionProduceData.builder().build())).build())).build();
    }
}
