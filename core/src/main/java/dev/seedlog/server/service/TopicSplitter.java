package dev.seedlog.server.service;

import dev.seedlog.base.LateInit;
import dev.seedlog.server.pipeline.Parts;
import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.pipeline.Splitter;
import dev.seedlog.wire.RequestTopics;
import dev.seedlog.wire.ResponseTopics;
import dev.seedlog.wire.WireMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Splits a multi-partition request across the shards (event loop threads) that own the partitions, and merges the
 * responses in request order.
 *
 * @param <Q> the request's type
 * @param <T> a topic in the request
 * @param <P> a partition in the request
 * @param <A> the response's type
 * @param <R> a topic in the response
 * @param <S> a partition in the response
 */
public class TopicSplitter<Q extends WireMessage, T, P, A extends WireMessage, R, S> implements Splitter<Q, A> {

    private final RequestTopics<Q, T, P> inRequest;
    private final ResponseTopics<A, R, S> inResponse;

    public TopicSplitter(RequestTopics<Q, T, P> inRequest, ResponseTopics<A, R, S> inResponse) {
        this.inRequest = inRequest;
        this.inResponse = inResponse;
    }

    /** Adds the fields outside of the partitions to the merged response. */
    protected A withShared(A joined, List<A> responses) {
        return joined;
    }

    @Override
    public final Parts<Q> split(Q request, ShardOwnership shards) {
        int[] owners = owners(request, shards);
        int first = owners.length == 0 ? shards.self() : owners[0];
        boolean same = true;
        for (int owner : owners) {
            same &= owner == first;
        }
        if (same) {
            return Parts.whole(request, first);
        }
        List<Q> parts = new ArrayList<>(shards.shards());
        for (int shard = 0; shard < shards.shards(); shard++) {
            List<T> topics = topicsOf(shard, request, owners);
            parts.add(topics.isEmpty() ? null : inRequest.withTopics(request, topics));
        }
        return Parts.several(parts, owners);
    }

    private int[] owners(Q request, ShardOwnership shards) {
        int count = 0;
        for (T topic : inRequest.topics(request)) {
            count += inRequest.partitions(topic).size();
        }
        int[] owners = new int[count];
        int next = 0;
        for (T topic : inRequest.topics(request)) {
            for (P partition : inRequest.partitions(topic)) {
                owners[next++] = shards.ofPartition(inRequest.id(topic), inRequest.name(topic),
                        inRequest.index(partition));
            }
        }
        return owners;
    }

    private List<T> topicsOf(int shard, Q request, int[] owners) {
        List<T> topics = new ArrayList<>();
        int next = 0;
        for (T topic : inRequest.topics(request)) {
            List<P> partitions = new ArrayList<>();
            for (P partition : inRequest.partitions(topic)) {
                if (owners[next++] == shard) {
                    partitions.add(partition);
                }
            }
            if (!partitions.isEmpty()) {
                topics.add(inRequest.withPartitions(topic, partitions));
            }
        }
        return topics;
    }

    @Override
    public final A join(Q request, Parts<Q> parts, List<A> responses) {
        List<Cursor> cursors = new ArrayList<>(Collections.nCopies(responses.size(), null));
        for (int shard = 0; shard < responses.size(); shard++) {
            if (responses.get(shard) != null) {
                cursors.set(shard, new Cursor(inResponse.topics(responses.get(shard))));
            }
        }
        List<R> topics = new ArrayList<>();
        int next = 0;
        for (T topic : inRequest.topics(request)) {
            R like = null;
            List<S> partitions = new ArrayList<>(inRequest.partitions(topic).size());
            for (int i = 0; i < inRequest.partitions(topic).size(); i++) {
                Cursor cursor = cursors.get(parts.owners()[next++]);
                partitions.add(cursor.next());
                like = cursor.topic;
            }
            if (like != null) {
                topics.add(inResponse.withPartitions(like, partitions));
            }
        }
        return withShared(inResponse.response(topics), responses);
    }

    /** Iterates over the partitions in a shard's response. */
    private final class Cursor {
        private final List<R> topics;
        private int nextTopic;
        @LateInit
        private R topic;
        private List<S> partitions = List.of();
        private int nextPartition;

        private Cursor(List<R> topics) {
            this.topics = topics;
        }

        private S next() {
            while (nextPartition == partitions.size()) {
                topic = topics.get(nextTopic++);
                partitions = inResponse.partitions(topic);
                nextPartition = 0;
            }
            return partitions.get(nextPartition++);
        }
    }
}
