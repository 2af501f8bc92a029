package dev.seedlog.server.pipeline;

import dev.seedlog.wire.WireMessage;

/**
 * Specifies which shard or shards handle an API's requests.
 *
 * @param <Q> the request's type
 */
public sealed interface RequestOwner<Q extends WireMessage> {

    /**
     * Requests are handled by the shard that owns the client's connection.
     *
     * @param <Q> the request's type
     */
    record AnyShard<Q extends WireMessage>() implements RequestOwner<Q> {
    }

    /**
     * Requests are handled by the control loop, which runs the controller and is the first to receive metadata updates.
     *
     * @param isForwarded whether a broker passes requests on to the active controller
     * @param <Q> the request's type
     */
    record OnControlLoop<Q extends WireMessage>(boolean isForwarded) implements RequestOwner<Q> {
    }

    /**
     * Each request is handled by one shard, chosen from the request's content.
     *
     * @param <Q> the request's type
     */
    record OneShard<Q extends WireMessage>(ShardResolver<Q> resolver) implements RequestOwner<Q> {
    }

    /**
     * Requests are split across shards, and each shard handles its own part.
     *
     * @param <Q> the request's type
     */
    record SeveralShards<Q extends WireMessage>(Splitter<Q, ?> splitter) implements RequestOwner<Q> {
    }

    /**
     * Chooses the shard that should handle a request.
     *
     * @param <Q> the request's type
     */
    @FunctionalInterface
    interface ShardResolver<Q extends WireMessage> {

        /** The number of the shard. */
        int shardOf(Q request, ShardOwnership shards);
    }
}
