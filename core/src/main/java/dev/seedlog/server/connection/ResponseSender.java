package dev.seedlog.server.connection;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.metric.TrafficMeter;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.memory.ResponseRegions;
import dev.seedlog.wire.MessageTooLargeException;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.message.ResponseHeader;
import org.agrona.ExpandableDirectByteBuffer;

/** Encodes responses and queues them for sending. All connections on a shard share one encoding buffer. */
final class ResponseSender {

    private static final int KEPT_ENCODING_BYTES = 64 * 1024;

    private final WireWriter writer;
    private final Outbound outbound = new Outbound();
    private ExpandableDirectByteBuffer encoded = new ExpandableDirectByteBuffer(KEPT_ENCODING_BYTES);

    ResponseSender(Dialect dialect) {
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
                write(context);
                return true;
            } catch (MessageTooLargeException e) {
                discard(context);
                context.connection().reject("its response is too large: " + e.getMessage());
                return false;
            } catch (RuntimeException | StackOverflowError e) {
                writer.addTo(outbound.clear());
                outbound.releaseRegions();
                if (!context.replaceResponse(e)) {
                    return false;
                }
            }
        }
    }

    private void write(RequestContext context) {
        short headerVersion = context.api().responseHeaderVersion(context.version());
        writer.wrap(encoded, 0).limitMemory(context.connection().maxRequestBytes());
        int frame = writer.beginFrame();
        ResponseHeader.builder().correlationId(context.correlationId()).build().write(writer, headerVersion);
        requireNonNull(context.response()).write(writer, context.version());
        writer.endFrame(frame);
        writer.addTo(outbound.clear());
    }
}
