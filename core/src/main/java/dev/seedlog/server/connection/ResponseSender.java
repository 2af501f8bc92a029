package dev.seedlog.server.connection;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.HeapReservation;
import dev.seedlog.env.Shards;
import dev.seedlog.metric.TrafficMeter;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.memory.ResponseRegions;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.MessageTooLargeException;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.InterimField;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.message.ResponseHeader;
import java.util.List;
import org.agrona.ExpandableDirectByteBuffer;

/** Encodes responses and queues them for sending. All connections on a shard share one encoding buffer. */
final class ResponseSender {

    private static final int KEPT_ENCODING_BYTES = 64 * 1024;
    /**
     * These responses list what all users have stored on all shards, so one user could make them too large for a
     * shard's memory budget. Administrators would then be unable to find that user's groups or transactional ids.
     */
    private static final List<Api> LISTINGS =
            List.of(Api.LIST_GROUPS, Api.LIST_TRANSACTIONS, Api.LIST_CONFIG_RESOURCES);
    /** The encoding buffer grows in steps, and is copied into the send queue. */
    private static final int ENCODING_FACTOR = 3;
    private static final List<UnknownTaggedField> INTERIM = Extension.fields(new InterimField());

    private final WireWriter writer;
    /** Node-wide memory for encoding a large listing. */
    private final HeapReservation reservation;
    private final Outbound outbound = new Outbound();
    private ExpandableDirectByteBuffer encoded = new ExpandableDirectByteBuffer(KEPT_ENCODING_BYTES);

    ResponseSender(Dialect dialect, Shards shards) {
        reservation = new HeapReservation(shards);
        writer = dialect.newWriter();
    }

    /**
     * Encodes and queues a response.
     *
     * @return false if the send buffer is full
     */
    boolean send(Connection connection, TrafficMeter traffic, RequestContext context) {
        if (!encode(context)) {
            release();
            context.connection().close(CloseReason.PROTOCOL_ERROR);
            return true;
        }
        return send(connection, traffic);
    }

    private boolean send(Connection connection, TrafficMeter traffic) {
        long sizeBytes = outbound.sizeBytes();
        boolean taken = connection.trySend(outbound);
        release();
        if (taken) {
            traffic.sent(sizeBytes);
        }
        return taken;
    }

    /** Drops the regions of the last response, and its buffer if that is unusually large. */
    private void release() {
        outbound.clear();
        reservation.lowerTo(0);
        if (encoded.capacity() > KEPT_ENCODING_BYTES) {
            encoded = new ExpandableDirectByteBuffer(KEPT_ENCODING_BYTES);
        }
        writer.wrap(encoded, 0);
    }

    /**
     * Queues bytes as a frame.
     *
     * @return false if the send buffer is full
     */
    boolean sendBare(Connection connection, TrafficMeter traffic, byte[] message) {
        writer.wrap(encoded, 0);
        // Bytes with their size are a frame.
        writer.writeBytes(false, false, BufferSlice.of(message), "frame");
        writer.addTo(outbound.clear());
        return send(connection, traffic);
    }

    /** Queues a small response that does not complete its request. Returns false if the send buffer is full. */
    boolean sendInterim(Connection connection, TrafficMeter traffic, RequestContext context, WireMessage response) {
        writer.wrap(encoded, 0);
        write(context, ResponseHeader.builder().unknownTaggedFields(INTERIM), response);
        return send(connection, traffic);
    }

    /** Releases a response that is not sent. */
    void discard(RequestContext context) {
        ResponseRegions.release(context.response());
    }

    /**
     * Encodes a response. If that fails, which is a bug, encodes the response for a failed request instead.
     *
     * @return false if that fails as well
     */
    private boolean encode(RequestContext context) {
        while (true) {
            try {
                writer.wrap(encoded, 0).limitMemory(reserveFor(context));
                write(context, ResponseHeader.builder(), requireNonNull(context.response()));
                return true;
            } catch (MessageTooLargeException e) {
                discard(context);
                context.connection().reject("its response is too large: " + e.getMessage());
                return false;
            } catch (RuntimeException | StackOverflowError | LinkageError e) {
                writer.addTo(outbound.clear());
                outbound.releaseRegions();
                if (!context.replaceResponse(e)) {
                    return false;
                }
            }
        }
    }

    /** Returns the size limit for the encoded response, after reserving node-wide memory if a listing needs it. */
    private long reserveFor(RequestContext context) {
        long limitBytes = context.connection().maxRequestBytes();
        if (LISTINGS.contains(context.api())) {
            long sizeBytes = requireNonNull(context.response()).sizeBytes(context.version());
            if (sizeBytes > limitBytes / 2) {
                reservation.tryRaiseTo(ENCODING_FACTOR * sizeBytes, HeapReservation.Purpose.REQUEST);
            }
        }
        return Math.max(limitBytes, reservation.bytes());
    }

    private void write(RequestContext context, ResponseHeader.Builder header, WireMessage response) {
        short headerVersion = context.api().responseHeaderVersion(context.version());
        int frame = writer.beginFrame();
        header.correlationId(context.correlationId()).build().write(writer, headerVersion);
        response.write(writer, context.version());
        writer.endFrame(frame);
        writer.addTo(outbound.clear());
    }
}
