package dev.seedlog.server.group;

import dev.seedlog.server.pipeline.Parts;
import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.service.CoordinatorSplitter;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import dev.seedlog.wire.message.OffsetFetchResponse;
import dev.seedlog.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import java.util.List;

/**
 * Splits an OffsetFetch request across the shards (event loop threads) that run the groups' coordinators. Requests
 * before version 8 have a single group.
 */
final class OffsetFetchSplitter
        extends CoordinatorSplitter<OffsetFetchRequest, OffsetFetchRequestGroup,
                OffsetFetchResponse, OffsetFetchResponseGroup> {

    @Override
    public Parts<OffsetFetchRequest> split(OffsetFetchRequest request, ShardOwnership shards) {
        return request.groups().isEmpty() ? Parts.whole(request, shards.ofGroup(request.groupId()))
                : super.split(request, shards);
    }

    @Override
    protected List<OffsetFetchRequestGroup> items(OffsetFetchRequest request) {
        return request.groups();
    }

    @Override
    protected int owner(OffsetFetchRequestGroup group, ShardOwnership shards) {
        return shards.ofGroup(group.groupId());
    }

    @Override
    protected OffsetFetchRequest withItems(OffsetFetchRequest request, List<OffsetFetchRequestGroup> groups) {
        return request.toBuilder().groups(groups).build();
    }

    @Override
    protected List<OffsetFetchResponseGroup> results(OffsetFetchResponse response) {
        return response.groups();
    }

    @Override
    protected OffsetFetchResponse response(List<OffsetFetchResponseGroup> groups) {
        return OffsetFetchResponse.builder().groups(groups).build();
    }
}
