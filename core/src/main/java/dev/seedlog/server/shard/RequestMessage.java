package dev.seedlog.server.shard;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.server.connection.Loan;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.RequestHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages between shards about clients' requests. Each request gets one {@link Response} or {@link Disconnect} with
 * its number, unless it was cancelled.
 */
sealed interface RequestMessage extends ShardMessage {

    /**
     * A decoded request, or a part of one.
     *
     * @param number the sender's number
     * @param loans the lent bytes in the request, valid in the receiver's turn
     */
    record Part(long number, ClientInfo client, RequestHeader header, WireMessage request, List<Loan> loans)
            implements RequestMessage {
    }

    /**
     * A whole request as received.
     *
     * @param number the sender's number
     * @param frame valid in the receiver's turn
     */
    record Frame(long number, ClientInfo client, BufferSlice frame, Loan loan) implements RequestMessage {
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

    /** Returns loans. */
    record Returned(List<Loan> loans) implements RequestMessage {
    }
}
