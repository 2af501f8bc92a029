package dev.seedlog.server.pipeline;

import dev.seedlog.wire.WireMessage;

/**
 * The shards that handle the requests of an API.
 *
 * @param <Q> the request's type
 */
public sealed interface RequestOwner<Q extends WireMessage> {

    /**
     * The shard of the client's connection.
     *
     * @param <Q> the request's type
     */
    record AnyShard<Q extends WireMessage>() implements RequestOwner<Q> {
    }

    /**
     * The first shard, which has the controller and gets metadata first.
     *
     * @param isForwarded whether a broker passes requests on to the active controller
     * @param <Q> the request's type
     */
    record FirstShard<Q extends WireMessage>(boolean isForwarded) implements RequestOwner<Q> {
    }

    /**
     * One shard, depending on the request.
     *
     * @param <Q> the request's type
     */
    record OneShard<Q extends WireMessage>(ShardResolver<Q> resolver) implements RequestOwner<Q> {
    }

    /**
     * Several shards, each for its part.
     *
     * @param <Q> the request's type
     */
    record SeveralShards<Q extends WireMessage>(Splitter<Q, ?> splitter) implements RequestOwner<Q> {
    }

    /**
     * Finds the shard of a request.
     *
     * @param <Q> the request's type
     */
    @FunctionalInterface
    interface ShardResolver<Q extends WireMessage> {

        /** The number of the shard. */
        int shardOf(Q request, ShardOwnership shards);
    }
}
