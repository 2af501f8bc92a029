package dev.seedlog.wire.frame;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.Clock;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.Probes;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.metric.TrafficMeter;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.extension.InterimField;
import dev.seedlog.wire.message.RequestHeader;
import dev.seedlog.wire.message.ResponseHeader;
import java.util.ArrayDeque;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableDirectByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An outgoing connection that sends requests and receives their responses in the same order. A request's timeout starts
 * only when it becomes the oldest outstanding request, so time spent waiting behind a long poll does not count. A
 * closed channel cannot be reopened.
 */
public final class RequestChannel {

    private static final Logger LOG = LoggerFactory.getLogger(RequestChannel.class);
    private static final int ENCODING_BYTES = 4 * 1024;

    private final String clientId;
    private final ChannelListener listener;
    private final TrafficMeter traffic;
    private final Connection connection;
    private final FrameAssembler frames;
    private final Probes probes;
    private final Timer timeout;
    private final ArrayDeque<Pending> pending = new ArrayDeque<>();
    private final WireReader reader;
    private final WireWriter writer;
    private final ExpandableDirectByteBuffer encoded = new ExpandableDirectByteBuffer(ENCODING_BYTES);
    private final Outbound outbound = new Outbound();

    private final Clock clock;
    /** When bytes last arrived, or when the channel started to wait for them. */
    private long progressNanos;
    private int nextCorrelationId;
    private boolean closed;

    /**
     * Opens a connection.
     *
     * @param to the address
     * @param clientId the client id in request headers
     * @param largestResponseBytes the size limit of a response
     */
    public RequestChannel(ShardEnv env, FrameBuffers buffers, HostPort to, String clientId, int largestResponseBytes,
            ChannelListener listener) {
        this.clientId = clientId;
        this.listener = listener;
        this.traffic = listener.traffic();
        this.reader = Dialect.of(env).newReader();
        this.writer = Dialect.of(env).newWriter();
        this.clock = env.clock();
        this.probes = env.probes();
        this.timeout = env.timers().create("request timeout", this::onTimeout);
        this.connection = env.network().connect(to, new Handler());
        this.frames = new FrameAssembler(connection, buffers, largestResponseBytes, new Responses());
    }

    /**
     * Sends a request. Its buffers may be reused immediately.
     *
     * @param timeoutNanos time limit for the response, measured from when all earlier responses have arrived; the
     *     connection is closed when it is reached, because later responses wait behind it
     * @return false if the connection is closed or its send buffer is full; nothing was sent then
     */
    public boolean send(Api api, short version, WireMessage request, long timeoutNanos, ResponseHandler handler) {
        return !closed && trySend(api, version, request, timeoutNanos, handler);
    }

    /**
     * Sends a request without a response (acks=0).
     *
     * @return false if nothing was sent
     */
    public boolean sendWithoutResponse(Api api, short version, WireMessage request) {
        return !closed && trySend(api, version, request, 0, null);
    }

    /** The number of requests without a response. */
    public int inFlight() {
        return pending.size();
    }

    /** Whether the connection is closed. */
    public boolean closed() {
        return closed;
    }

    /** Closes the connection. The handlers of pending requests are called. */
    public void close(CloseReason why) {
        if (!closed) {
            connection.close(why);
            ended(why);
        }
    }

    private boolean trySend(Api api, short version, WireMessage request, long timeoutNanos,
            @Nullable ResponseHandler handler) {
        int correlationId = nextCorrelationId;
        writer.wrap(encoded, 0);
        int frame = writer.beginFrame();
        RequestHeader.builder().requestApiKey(api.id()).requestApiVersion(version).correlationId(correlationId)
                .clientId(clientId).build().write(writer, api.requestHeaderVersion(version));
        request.write(writer, version);
        writer.endFrame(frame);
        writer.addTo(outbound.clear());
        long sizeBytes = outbound.sizeBytes();
        boolean taken = connection.trySend(outbound);
        outbound.clear();
        // An idle channel must not retain the regions of its last request.
        writer.wrap(encoded, 0);
        if (taken) {
            traffic.sent(sizeBytes);
            nextCorrelationId++;
            if (handler != null) {
                pending.add(new Pending(api, version, correlationId, timeoutNanos, handler));
                if (pending.size() == 1) {
                    startTimeout();
                }
            }
        }
        return taken;
    }

    private boolean onFrame(DirectBuffer buffer, int offset, int lengthBytes) {
        Pending responded = null;
        try {
            reader.wrap(buffer, offset, lengthBytes);
            Pending oldest = pending.peek();
            ResponseHeader header = oldest == null ? null : readHeader(oldest);
            if (oldest == null || header == null || header.correlationId() != oldest.correlationId) {
                LOG.warn("Closing the connection to {}: unexpected response", connection.remote());
                close(CloseReason.PROTOCOL_ERROR);
                return false;
            }
            if (InterimField.isIn(header)) {
                oldest.handler.onInterimResponse(reader, oldest.version);
            } else {
                responded = pending.poll();
                startTimeout();
                oldest.handler.onResponse(reader, oldest.version);
            }
        } catch (WireFormatException e) {
            LOG.warn("Closing the connection to {}: malformed response: {}", connection.remote(), e.getMessage());
            fail(responded);
            return false;
        }
        reader.wrap(BufferSlice.EMPTY);
        return !closed;
    }

    private ResponseHeader readHeader(Pending responded) {
        return ResponseHeader.read(reader, responded.api.responseHeaderVersion(responded.version));
    }

    private void fail(@Nullable Pending responded) {
        if (responded != null) {
            responded.handler.onLost(CloseReason.PROTOCOL_ERROR);
        }
        close(CloseReason.PROTOCOL_ERROR);
    }

    private void startTimeout() {
        progressNanos = clock.nanoTime();
        if (pending.isEmpty()) {
            timeout.stop();
        } else {
            timeout.startIn(pending.peek().timeoutNanos);
        }
    }

    private void onTimeout() {
        probes.report(LOG, new NodeEvent.RequestTimedOut(connection.remote(), pending.peek().api));
        close(CloseReason.IDLE);
    }

    private void ended(CloseReason why) {
        closed = true;
        timeout.stop();
        frames.close();
        while (!pending.isEmpty()) {
            pending.poll().handler.onLost(why);
        }
        listener.onClosed(why);
    }

    private record Pending(Api api, short version, int correlationId, long timeoutNanos, ResponseHandler handler) {
    }

    /** How long the channel has waited for a response without receiving a byte. */
    long silenceNanos() {
        return pending.isEmpty() || frames.areReadsPaused() ? 0 : clock.nanoTime() - progressNanos;
    }

    /** How long the channel has had no pending request. */
    long idleNanos() {
        return pending.isEmpty() ? clock.nanoTime() - progressNanos : 0;
    }

    /** See {@link FrameAssembler#pollStalled}. */
    public boolean pollStalled() {
        return frames.pollStalled();
    }

    /** Handles the response frames. */
    private final class Responses implements FrameHandler {
        @Override
        public boolean onFrame(DirectBuffer buffer, int offset, int lengthBytes) {
            traffic.received();
            return RequestChannel.this.onFrame(buffer, offset, lengthBytes);
        }

        @Override
        public void onBadSize(FrameSizeException problem) {
            LOG.warn("Closing the connection to {}: {}", connection.remote(), problem.getMessage());
            close(CloseReason.PROTOCOL_ERROR);
        }
    }

    /** The connection's callbacks, which are not part of this class's interface. */
    private final class Handler implements ConnectionHandler {
        @Override
        public void onConnected() {
            if (!closed) {
                progressNanos = clock.nanoTime();
                listener.onConnected();
            }
        }

        @Override
        public void onRejected(String reason) {
            listener.onRejected(reason);
        }

        @Override
        public void onBytes(DirectBuffer buffer, int offset, int length) {
            progressNanos = clock.nanoTime();
            traffic.read(length);
            frames.onBytes(buffer, offset, length);
        }

        @Override
        public void onClosed(CloseReason why) {
            if (!closed) {
                ended(why);
            }
        }
    }
}
