package dev.seedlog.server.group;

import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.service.CoordinatorSplitter;
import dev.seedlog.wire.message.DeleteGroupsRequest;
import dev.seedlog.wire.message.DeleteGroupsResponse;
import dev.seedlog.wire.message.DeleteGroupsResponse.DeletableGroupResult;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/** Splits DeleteGroups over shards. A duplicate group is deleted once, and has one result. */
final class DeleteGroupsSplitter
        extends CoordinatorSplitter<DeleteGroupsRequest, String, DeleteGroupsResponse, DeletableGroupResult> {

    @Override
    protected List<String> items(DeleteGroupsRequest request) {
        return new ArrayList<>(new LinkedHashSet<>(request.groupsNames()));
    }

    @Override
    protected int owner(String group, ShardOwnership shards) {
        return shards.ofGroup(group);
    }

    @Override
    protected DeleteGroupsRequest withItems(DeleteGroupsRequest request, List<String> groups) {
        return request.toBuilder().groupsNames(groups).build();
    }

    @Override
    protected List<DeletableGroupResult> results(DeleteGroupsResponse response) {
        return response.results();
    }

    @Override
    protected DeleteGroupsResponse response(List<DeletableGroupResult> groups) {
        return DeleteGroupsResponse.builder().results(groups).build();
    }
}
