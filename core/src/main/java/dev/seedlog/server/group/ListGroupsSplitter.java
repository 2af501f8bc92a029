package dev.seedlog.server.group;

import dev.seedlog.server.pipeline.Parts;
import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.pipeline.Splitter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.ListGroupsResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Sends ListGroups to every shard and merges the results. If any shard fails, the response is an error, because the
 * client would mistake a partial list for a complete list.
 */
final class ListGroupsSplitter implements Splitter<ListGroupsRequest, ListGroupsResponse> {

    @Override
    public Parts<ListGroupsRequest> split(ListGroupsRequest request, ShardOwnership shards) {
        return Parts.several(Collections.nCopies(shards.shards(), request), new int[0]);
    }

    @Override
    public ListGroupsResponse join(ListGroupsRequest request, Parts<ListGroupsRequest> parts,
            List<ListGroupsResponse> responses) {
        List<ListGroupsResponse.ListedGroup> groups = new ArrayList<>();
        for (ListGroupsResponse response : responses) {
            if (response.errorCode() != ErrorCode.NONE.code()) {
                return response;
            }
            groups.addAll(response.groups());
        }
        return ListGroupsResponse.builder().groups(groups).build();
    }
}
