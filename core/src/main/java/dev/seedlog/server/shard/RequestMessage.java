package dev.seedlog.server.shard;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.server.connection.RetainedBuffer;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.RequestHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages that shards exchange to handle client requests. Unless it is cancelled, each request gets exactly one
 * {@link Response} or {@link Disconnect} with the same request number.
 */
sealed interface RequestMessage extends ShardMessage {

    /**
     * A decoded request or sub-request.
     *
     * @param number the request number assigned by the sender
     * @param retainedFrames the buffers that the request refers to, valid until the receiver's event loop iteration
     *     ends
     */
    record Part(long number, ClientInfo client, RequestHeader header, WireMessage request,
            List<RetainedBuffer> retainedFrames)
            implements RequestMessage {
    }

    /**
     * A complete request in its original encoded form.
     *
     * @param number the request number assigned by the sender
     * @param frame valid until the receiver's event loop iteration ends
     */
    record Frame(long number, ClientInfo client, BufferSlice frame, RetainedBuffer retainedBuffer)
            implements RequestMessage {
    }

    /**
     * A response.
     *
     * @param number the number of the request
     * @param response the response, whose regions the receiver takes over; null if none is sent
     * @param workNanos the time that the shard has worked on the request
     */
    record Response(long number, @Nullable WireMessage response, long workNanos) implements RequestMessage {
    }

    /** The client's connection must be closed. */
    record Disconnect(long number, CloseReason why) implements RequestMessage {
    }

    /** The client has disconnected. */
    record Abandon(long number) implements RequestMessage {
    }

    /** Releases receive buffers that the sending shard has finished using. */
    record Returned(List<RetainedBuffer> retainedFrames) implements RequestMessage {
    }
}
