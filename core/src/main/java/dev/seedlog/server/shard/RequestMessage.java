package dev.seedlog.server.shard;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.memory.Retainable;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.RequestHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages that event loops exchange to handle client requests. Unless it is cancelled, each request gets exactly one
 * {@link Response} or {@link Disconnect} with the same request number.
 *
 * <p>The sender of a message stays charged for the message's memory. The receiver must not use the {@link Retainable}
 * objects in a message, except to send them back in {@link Parked} messages, and once in a {@link Returned}
 * message.
 */
sealed interface RequestMessage extends ShardMessage {
    /** A request to handle. */
    sealed interface Request extends RequestMessage {
        /** The request number assigned by the sender. */
        long number();

        ClientInfo client();

        /** Whether the request requires CLUSTER_ACTION, and was authorized. */
        boolean isOfNode();

        /** The size of the frame that the client sent; 0 if it is unknown. */
        int frameBytes();

        /** The memory that the request refers to, which is valid until it is returned. */
        List<Retainable> memory();
    }

    /** A decoded request or sub-request. */
    record Part(long number, ClientInfo client, boolean isOfNode, RequestHeader header, WireMessage request,
            int frameBytes, List<Retainable> memory) implements Request {
    }

    /** A complete request in its original encoded form. */
    record Frame(long number, ClientInfo client, boolean isOfNode, BufferSlice frame, List<Retainable> memory)
            implements Request {
        @Override
        public int frameBytes() {
            return frame.lengthBytes();
        }
    }

    /**
     * A response.
     *
     * @param number the number of the request
     * @param response the response, whose regions the receiver takes over; null if none is sent
     * @param workNanos the time that the shard has worked on the request
     * @param memory null for a small response, which the charge for its request covers
     */
    record Response(long number, @Nullable WireMessage response, long workNanos, @Nullable Retainable memory)
            implements RequestMessage {
    }

    /** The client's connection must be closed. */
    record Disconnect(long number, CloseReason why) implements RequestMessage {
    }

    /** The client sends nothing more, so a long poll must complete early. */
    record InputEnded(long number) implements RequestMessage {
    }

    /** The client has disconnected. The receiver returns the request's memory after dropping the request. */
    record Abandon(long number, Retainable memory) implements RequestMessage {
    }

    /** The request that uses this memory has begun, or ceased, to wait only for another node. */
    record Parked(List<Retainable> memory, boolean isParked) implements RequestMessage {
    }

    /** Releases memory that the sending event loop has finished using. */
    record Returned(List<Retainable> memory) implements RequestMessage {
    }
}
