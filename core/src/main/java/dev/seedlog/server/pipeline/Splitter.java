package dev.seedlog.server.pipeline;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.WireMessage;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Splits an API's requests across shards (event loop threads), and merges the responses. It is stateless and shared by
 * all shards.
 *
 * @param <Q> the request's type
 * @param <A> the response's type
 */
public interface Splitter<Q extends WireMessage, A extends WireMessage> {

    /** Splits a request. */
    Parts<Q> split(Q request, ShardOwnership shards);

    /**
     * Merges the responses.
     *
     * @param responses by shard; null for shards without a part
     */
    A join(Q request, Parts<Q> parts, List<@Nullable A> responses);

    /**
     * Retains the receive buffers that a sub-request refers to, before the sub-request is sent to another shard.
     *
     * @param retainer retains a slice of the request and returns the slice to use instead
     */
    default Q retain(Q part, UnaryOperator<BufferSlice> retainer) {
        return part;
    }
}
