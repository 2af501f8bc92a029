package dev.seedlog.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.server.service.FailureResponses;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.DescribeClusterRequest;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeTopicPartitionsRequest;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.MetadataRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdminFailureResponsesTest {

    @Test
    void everyVersionWithAnErrorFieldReturnsTheError() {
        FailureResponses all = new FailureResponses();
        all.add(Api.DESCRIBE_CLUSTER, DescribeClusterHandler::failed, DescribeClusterRequest.builder().build());
        all.add(Api.FIND_COORDINATOR, FindCoordinatorHandler::failed,
                FindCoordinatorRequest.builder().coordinatorKeys(List.of("g")).build());
        all.add(Api.DESCRIBE_CONFIGS, DescribeConfigsHandler::failed,
                DescribeConfigsRequest.builder().resources(List.of(
                        DescribeConfigsRequest.DescribeConfigsResource.builder().resourceName("t").build())).build());
        all.add(Api.METADATA, MetadataHandler::failed, MetadataRequest.builder().topics(List.of(
                MetadataRequest.MetadataRequestTopic.builder().name("t").build())).build());
        all.add(Api.DESCRIBE_TOPIC_PARTITIONS, DescribeTopicPartitionsHandler::failed,
                DescribeTopicPartitionsRequest.builder().topics(List.of(
                        DescribeTopicPartitionsRequest.TopicRequest.builder().name("t").build())).build());

        assertEquals(List.of(), all.check());
    }
}
