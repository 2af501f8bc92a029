package dev.seedlog.server.group;

import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.service.CoordinatorSplitter;
import dev.seedlog.wire.message.DescribeGroupsRequest;
import dev.seedlog.wire.message.DescribeGroupsResponse;
import dev.seedlog.wire.message.DescribeGroupsResponse.DescribedGroup;
import java.util.List;

/** Splits DescribeGroups over shards. */
final class DescribeGroupsSplitter
        extends CoordinatorSplitter<DescribeGroupsRequest, String, DescribeGroupsResponse, DescribedGroup> {

    @Override
    protected List<String> items(DescribeGroupsRequest request) {
        return request.groups();
    }

    @Override
    protected int owner(String group, ShardOwnership shards) {
        return shards.ofGroup(group);
    }

    @Override
    protected DescribeGroupsRequest withItems(DescribeGroupsRequest request, List<String> groups) {
        return request.toBuilder().groups(groups).build();
    }

    @Override
    protected List<DescribedGroup> results(DescribeGroupsResponse response) {
        return response.groups();
    }

    @Override
    protected DescribeGroupsResponse response(List<DescribedGroup> groups) {
        return DescribeGroupsResponse.builder().groups(groups).build();
    }
}
