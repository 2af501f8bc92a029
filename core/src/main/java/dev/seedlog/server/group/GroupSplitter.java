package dev.seedlog.server.group;

import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.service.CoordinatorSplitter;
import dev.seedlog.wire.WireMessage;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Splits a multi-group request into one part per shard (event loop thread), according to which shard runs each group's
 * coordinator.
 */
final class GroupSplitter<Q extends WireMessage, G, A extends WireMessage, R> extends CoordinatorSplitter<Q, G, A, R> {

    private final Function<Q, List<G>> groups;
    private final Function<G, String> groupId;
    private final BiFunction<Q, List<G>, Q> withGroups;
    private final Function<A, List<R>> results;
    private final Function<List<R>, A> response;

    GroupSplitter(Function<Q, List<G>> groups, Function<G, String> groupId, BiFunction<Q, List<G>, Q> withGroups,
            Function<A, List<R>> results, Function<List<R>, A> response) {
        this.groups = groups;
        this.groupId = groupId;
        this.withGroups = withGroups;
        this.results = results;
        this.response = response;
    }

    /** The splitter of a request that has only the ids of its groups. */
    static <Q extends WireMessage, A extends WireMessage, R> GroupSplitter<Q, String, A, R> ofIds(
            Function<Q, List<String>> ids, BiFunction<Q, List<String>, Q> withIds, Function<A, List<R>> results,
            Function<List<R>, A> response) {
        return new GroupSplitter<>(ids, id -> id, withIds, results, response);
    }

    @Override
    protected List<G> items(Q request) {
        return groups.apply(request);
    }

    @Override
    protected int owner(G group, ShardOwnership shards) {
        return shards.ofGroup(groupId.apply(group));
    }

    @Override
    protected Q withItems(Q request, List<G> items) {
        return withGroups.apply(request, items);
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
