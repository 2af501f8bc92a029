package dev.seedlog.sim.rule;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.node.shard.WorkerShard;
import dev.seedlog.sim.cluster.ForwardingConnection;
import dev.seedlog.sim.cluster.FrameSplitter;
import dev.seedlog.wire.WireMessage;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Applies fault rules to one client connection. To the broker it is the connection, and to the socket it is the
 * handler.
 *
 * <p>Kafka clients require responses in request order. A request therefore stays in {@link #arrived}, and blocks all
 * later requests, while it is held or delayed, or while its injected error waits for the earlier responses. The socket
 * is not read during that time, so the queue stays small.
 *
 * <p>A held or delayed request still reaches the broker if its client has disconnected in the meantime, like a packet
 * that the network has delayed.
 */
final class InterceptedConnection extends ForwardingConnection implements ConnectionHandler, FrameSplitter.Receiver {

    /** Another thread ends a rule, and cannot wake up the event loop. */
    private static final long POLL_NANOS = Nanos.ofMillis(20);
    /**
     * The time that earlier responses get to leave a connection that a rule has closed. A closing socket otherwise
     * discards input for seconds, and a producer with {@code acks=0} would lose all its records in that time.
     */
    private static final long CLOSE_NANOS = Nanos.ofMillis(20);
    /** A frame is copied before the broker's memory limits apply to it. */
    private static final int MAX_FRAME_BYTES = (int) Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 16);
    /** Larger responses are not shown to the observer, because that needs a copy. */
    private static final int MAX_OBSERVED_BYTES = 2 << 20;

    private enum State {
        OPEN,
        /** The client has disconnected, but the broker is only notified after the remaining requests. */
        DRAINING,
        CLOSED
    }

    /** A request on its way through the connection. */
    private static final class Transit {

        private final ByteBuffer frame;
        /** Null if the frame could not be decoded. No rule then applies. */
        private final @Nullable InterceptedRequest request;
        /** The rule that has claimed the request and has yet to fire, or null. */
        private @Nullable RequestRule claim;
        /** The rule that holds or delays the request, or null. */
        private @Nullable RequestRule holder;
        /** When the request became the first in the queue and was offered to the rules; null before that. */
        private @Nullable Long offeredNanos;

        Transit(ByteBuffer frame, @Nullable InterceptedRequest request) {
            this.frame = frame;
            this.request = request;
        }
    }

    private final Connection socket;
    private final Interception interception;
    private final ShardEnv env;
    private final WorkerShard shard;
    private final ConnectionCodec codec;
    private final FrameSplitter frames = new FrameSplitter(this);
    private final Timer timer;
    /** The requests that the broker has not seen. */
    private final Deque<Transit> arrived = new ArrayDeque<>();
    /** The requests for which the broker owes a response. */
    private final Deque<Transit> forwarded = new ArrayDeque<>();
    private @Nullable ConnectionHandler broker;
    private State state = State.OPEN;
    private boolean hasBrokerPaused;
    private boolean isSocketPaused;

    InterceptedConnection(Connection socket, Interception interception, int brokerId, ShardEnv env, WorkerShard shard) {
        this.socket = socket;
        this.interception = interception;
        this.env = env;
        this.shard = shard;
        this.codec = new ConnectionCodec(brokerId, interception.metadata());
        this.timer = env.timers().create("fault rule", this::advance);
    }

    /** Returns the socket's handler, or null if the broker rejects the connection. */
    @Nullable ConnectionHandler offerTo(Acceptor acceptor) {
        broker = acceptor.accept(this);
        return broker == null ? null : this;
    }

    @Override
    protected Connection delegate() {
        return socket;
    }

    @Override
    public void onBytes(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        frames.add(bytes);
        if (frames.hasNegativeSize()) {
            disconnect();
        }
        advance();
    }

    @Override
    public boolean wants(ByteBuffer head, int sizeBytes) {
        if (sizeBytes > MAX_FRAME_BYTES) {
            disconnect();
        }
        return state == State.OPEN;
    }

    @Override
    public void onFrame(ByteBuffer frame) {
        InterceptedRequest request = codec.decodeRequest(frame);
        if (request != null) {
            interception.observer().onRequest(request);
        }
        arrived.add(new Transit(frame, request));
    }

    private void advance() {
        while (!arrived.isEmpty() && !hasBrokerPaused && tryHandle(arrived.element())) {
            arrived.poll();
        }
        if (state == State.DRAINING && arrived.isEmpty() && forwarded.isEmpty()) {
            disconnect();
        }
        updateReads();
    }

    /** Returns false if the request must wait. */
    private boolean tryHandle(Transit next) {
        if (next.request != null && next.offeredNanos == null) {
            next.offeredNanos = env.clock().nanoTime();
            next.claim = interception.rules().claim(next.request);
        }
        RuleAction action = next.claim == null ? null : next.claim.action();
        if (action == RuleAction.ERROR || action == RuleAction.DISCONNECT) {
            return forwarded.isEmpty() && tryFail(next, null);
        }
        if (action == RuleAction.HOLD || action == RuleAction.DELAY) {
            next.holder = next.claim;
            fire(next, false);
        }
        if (next.holder != null && !tryEndHold(next, next.holder)) {
            return false;
        }
        forward(next);
        return true;
    }

    private boolean tryEndHold(Transit held, RequestRule rule) {
        RequestRule.State ruleState = rule.state();
        if (ruleState == RequestRule.State.DISCARDED) {
            disconnect();
            return false;
        }
        long leftNanos = rule.action() == RuleAction.HOLD ? POLL_NANOS
                : requireNonNull(held.offeredNanos) + Nanos.ofMillis(rule.delayMs()) - env.clock().nanoTime();
        if (ruleState == RequestRule.State.ACTIVE && leftNanos > 0) {
            timer.startIn(Math.min(leftNanos, POLL_NANOS));
            return false;
        }
        return true;
    }

    private void forward(Transit next) {
        boolean expectsResponse = next.request == null || next.request.expectsResponse();
        if (expectsResponse) {
            forwarded.add(next);
        }
        byte[] bytes = ByteBuffer.allocate(Integer.BYTES + next.frame.capacity()).putInt(next.frame.capacity())
                .put(next.frame).array();
        requireNonNull(broker).onBytes(new UnsafeBuffer(bytes), 0, bytes.length);
        if (!expectsResponse && next.claim != null) {
            tryFail(next, null);
        }
    }

    @Override
    public boolean trySend(Outbound message) {
        Transit oldest = forwarded.peek();
        if (oldest == null) {
            return socket.trySend(message);
        }
        InterceptedRequest request = oldest.request;
        WireMessage observed = request != null && message.sizeBytes() <= MAX_OBSERVED_BYTES
                && interception.observer().wantsResponses(request.api())
                        ? ConnectionCodec.decodeResponse(request, message) : null;
        if (oldest.claim != null) {
            if (!tryFail(oldest, observed)) {
                return false;
            }
            message.releaseRegions();
        } else if (socket.trySend(message)) {
            observe(oldest, observed);
        } else {
            return false;
        }
        forwarded.poll();
        advanceLater();
        return true;
    }

    /**
     * Sends the claiming rule's error, or disconnects if there is no error to send. Returns false if the socket's queue
     * is full.
     *
     * @param replaced the broker's response for the observer, or null
     */
    private boolean tryFail(Transit failed, @Nullable WireMessage replaced) {
        InterceptedRequest request = requireNonNull(failed.request);
        RequestRule rule = requireNonNull(failed.claim);
        WireMessage response = !rule.action().returnsError() ? null
                : ErrorResponses.of(request, shard.definitionOf(request.api()), rule.error());
        if (response != null && !socket.trySend(ConnectionCodec.encodeResponse(request, response))) {
            return false;
        }
        observe(failed, replaced);
        fire(failed, response == null);
        if (response == null) {
            disconnect();
        }
        return true;
    }

    private void observe(Transit transit, @Nullable WireMessage response) {
        if (response != null) {
            interception.observer().onResponse(requireNonNull(transit.request), response);
        }
    }

    private void fire(Transit transit, boolean isConnectionClosed) {
        InterceptedRequest request = requireNonNull(transit.request);
        RequestRule rule = requireNonNull(transit.claim);
        transit.claim = null;
        interception.observer().onFault(socket.remote().host(), request,
                rule.describeEffect(request.api(), isConnectionClosed));
        rule.onFired();
    }

    /** The broker is notified by the timer, because it may be in the middle of sending a response. */
    private void disconnect() {
        if (state != State.CLOSED) {
            dropRequests();
            socket.closeAfterSends(CloseReason.DONE);
            env.timers().create("fault rule", () -> notifyClosed(CloseReason.PEER_CLOSED)).startIn(0);
            env.timers().create("fault rule", () -> socket.close(CloseReason.DONE)).startIn(CLOSE_NANOS);
        }
    }

    private void dropRequests() {
        state = State.CLOSED;
        timer.stop();
        for (Deque<Transit> queue : List.of(arrived, forwarded)) {
            for (Transit each = queue.poll(); each != null; each = queue.poll()) {
                if (each.claim != null) {
                    each.claim.returnClaim();
                    each.claim = null;
                }
            }
        }
    }

    private void notifyClosed(CloseReason why) {
        ConnectionHandler handler = broker;
        broker = null;
        if (handler != null) {
            handler.onClosed(why);
        }
    }

    private void advanceLater() {
        if (!arrived.isEmpty() || state == State.DRAINING) {
            timer.startIn(0);
        }
    }

    private void updateReads() {
        boolean mustPause = hasBrokerPaused || !arrived.isEmpty();
        if (mustPause && !isSocketPaused) {
            socket.pauseReads();
        } else if (!mustPause && isSocketPaused) {
            socket.resumeReads();
        }
        isSocketPaused = mustPause;
    }

    @Override
    public void onWritable() {
        requireNonNull(broker).onWritable();
        advanceLater();
    }

    @Override
    public void onRejected(String reason) {
        requireNonNull(broker).onRejected(reason);
    }

    @Override
    public boolean onInputEnded() {
        return arrived.isEmpty() && broker != null && broker.onInputEnded();
    }

    @Override
    public void onClosed(CloseReason why) {
        if (Stream.concat(arrived.stream(), forwarded.stream()).anyMatch(each -> each.holder != null)) {
            state = State.DRAINING;
        } else {
            dropRequests();
            notifyClosed(why);
        }
    }

    @Override
    public void pauseReads() {
        hasBrokerPaused = true;
        updateReads();
    }

    @Override
    public void resumeReads() {
        hasBrokerPaused = false;
        updateReads();
        advanceLater();
    }

    @Override
    public void receiveInto(MutableDirectBuffer target, int offset, int length) {
        throw new IllegalStateException("the broker is waiting for the rest of a frame, but only gets complete frames");
    }

    @Override
    public void closeAfterSends(CloseReason why) {
        broker = null;
        dropRequests();
        socket.closeAfterSends(why);
    }

    @Override
    public void close(CloseReason why) {
        broker = null;
        dropRequests();
        socket.close(why);
    }
}
