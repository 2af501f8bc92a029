package dev.seedlog.server.service;

import dev.seedlog.server.pipeline.Parts;
import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.pipeline.Splitter;
import dev.seedlog.wire.WireMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a request for several groups or transactional ids into one part per shard (event loop thread), according to
 * which shard runs each coordinator. The merged response has one result per group or transactional id, in request
 * order.
 *
 * @param <Q> the request's type
 * @param <K> the type of a group or transactional id in the request
 * @param <A> the response's type
 * @param <R> the result type for one group or transactional id in the response
 */
public abstract class CoordinatorSplitter<Q extends WireMessage, K, A extends WireMessage, R>
        implements Splitter<Q, A> {

    protected abstract List<K> items(Q request);

    /** The shard of the coordinator. */
    protected abstract int owner(K item, ShardOwnership shards);

    protected abstract Q withItems(Q request, List<K> items);

    protected abstract List<R> results(A response);

    protected abstract A response(List<R> results);

    @Override
    public Parts<Q> split(Q request, ShardOwnership shards) {
        List<K> items = items(request);
        int[] owners = new int[items.size()];
        boolean same = true;
        for (int i = 0; i < owners.length; i++) {
            owners[i] = owner(items.get(i), shards);
            same &= owners[i] == owners[0];
        }
        if (same) {
            return Parts.whole(request, owners.length == 0 ? shards.self() : owners[0]);
        }
        List<Q> parts = new ArrayList<>(shards.shards());
        for (int shard = 0; shard < shards.shards(); shard++) {
            List<K> ofShard = new ArrayList<>();
            for (int i = 0; i < owners.length; i++) {
                if (owners[i] == shard) {
                    ofShard.add(items.get(i));
                }
            }
            parts.add(ofShard.isEmpty() ? null : withItems(request, ofShard));
        }
        return Parts.several(parts, owners);
    }

    @Override
    public final A join(Q request, Parts<Q> parts, List<A> responses) {
        int[] next = new int[responses.size()];
        List<R> joined = new ArrayList<>(parts.owners().length);
        for (int owner : parts.owners()) {
            joined.add(results(responses.get(owner)).get(next[owner]++));
        }
        return response(joined);
    }
}
