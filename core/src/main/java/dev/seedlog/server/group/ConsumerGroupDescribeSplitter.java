package dev.seedlog.server.group;

import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.service.CoordinatorSplitter;
import dev.seedlog.wire.message.ConsumerGroupDescribeRequest;
import dev.seedlog.wire.message.ConsumerGroupDescribeResponse;
import dev.seedlog.wire.message.ConsumerGroupDescribeResponse.DescribedGroup;
import java.util.List;

/** Splits ConsumerGroupDescribe over shards. */
final class ConsumerGroupDescribeSplitter extends
        CoordinatorSplitter<ConsumerGroupDescribeRequest, String, ConsumerGroupDescribeResponse, DescribedGroup> {

    @Override
    protected List<String> items(ConsumerGroupDescribeRequest request) {
        return request.groupIds();
    }

    @Override
    protected int owner(String group, ShardOwnership shards) {
        return shards.ofGroup(group);
    }

    @Override
    protected ConsumerGroupDescribeRequest withItems(ConsumerGroupDescribeRequest request, List<String> groups) {
        return request.toBuilder().groupIds(groups).build();
    }

    @Override
    protected List<DescribedGroup> results(ConsumerGroupDescribeResponse response) {
        return response.groups();
    }

    @Override
    protected ConsumerGroupDescribeResponse response(List<DescribedGroup> groups) {
        return ConsumerGroupDescribeResponse.builder().groups(groups).build();
    }
}
