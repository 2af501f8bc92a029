package dev.seedlog.server.group;

import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.service.CoordinatorSplitter;
import dev.seedlog.wire.WireMessage;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Splits a request with a list of group ids over the shards of their coordinators. */
final class GroupIdSplitter<Q extends WireMessage, A extends WireMessage, R>
        extends CoordinatorSplitter<Q, String, A, R> {

    private final Function<Q, List<String>> groupIds;
    private final BiFunction<Q, List<String>, Q> withGroupIds;
    private final Function<A, List<R>> results;
    private final Function<List<R>, A> response;

    GroupIdSplitter(Function<Q, List<String>> groupIds, BiFunction<Q, List<String>, Q> withGroupIds,
            Function<A, List<R>> results, Function<List<R>, A> response) {
        this.groupIds = groupIds;
        this.withGroupIds = withGroupIds;
        this.results = results;
        this.response = response;
    }

    @Override
    protected List<String> items(Q request) {
        return groupIds.apply(request);
    }

    @Override
    protected int owner(String groupId, ShardOwnership shards) {
        return shards.ofGroup(groupId);
    }

    @Override
    protected Q withItems(Q request, List<String> items) {
        return withGroupIds.apply(request, items);
    }

    @Override
    protected List<R> results(A whole) {
        return results.apply(whole);
    }

    @Override
    protected A response(List<R> all) {
        return response.apply(all);
    }
}
