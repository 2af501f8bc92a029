package dev.seedlog.server.connection;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.request.RequestScheduler;
import dev.seedlog.request.memory.MemoryAccount;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.wire.Api;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a connection's next request starts. A request waits while its user's queued work retains too much memory
 * ({@link MemoryBudget}), then for event loop time ({@link RequestScheduler}), and possibly for a quota. The request's
 * frame is kept without being decoded, and the connection reads no later request in the meantime.
 */
final class RequestAdmission implements RequestScheduler.Task {
    private final ClientConnection connection;
    private final ConnectionManager host;
    private final MemoryAccount account;
    private final ConnectionMemory memory;
    private State state = State.IDLE;
    /** Null in the state IDLE. */
    private @Nullable BufferSlice waiting;
    /** The scheduler queue that the request waits in, in the state AWAITING_TIME. */
    private String queueName = "";

    /** What the request waits for. Memory is checked again after a wait for time. Each state can return to IDLE. */
    private enum State {
        IDLE,
        AWAITING_MEMORY,
        AWAITING_TIME,
        THROTTLED
    }

    RequestAdmission(ClientConnection connection, ConnectionManager host, MemoryAccount account,
            ConnectionMemory memory) {
        this.connection = connection;
        this.host = host;
        this.account = account;
        this.memory = memory;
    }

    /** Starts a request that has just been received, or makes it wait. */
    void onFrame(BufferSlice frame) {
        if (!hasMemory(frame) || account.mustQueue(frame.lengthBytes())) {
            waiting = memory.keep(frame);
            awaitMemory();
        } else if (!isScheduled(frame)) {
            serve(frame);
        } else if (!host.scheduler().tryRun(() -> serve(frame))) {
            waiting = memory.keep(frame);
            awaitTime();
        }
    }

    /** Keeps a request until {@link #onUnmuted}, because the client has exceeded a quota. */
    void throttle(BufferSlice frame) {
        waiting = memory.keep(frame);
        state = State.THROTTLED;
    }

    void onUnmuted() {
        if (state == State.THROTTLED) {
            proceed();
        }
    }

    boolean isWaiting() {
        return state != State.IDLE;
    }

    /** Whether the request waits because the node is busy, and not because of the client's quota. */
    boolean isWaitingForNode() {
        return isWaiting() && state != State.THROTTLED;
    }

    /** Drops the waiting request. */
    void close() {
        if (isWaiting()) {
            host.scheduler().cancel(queueName, this);
            takeWaiting();
        }
    }

    @Override
    public int run() {
        if (!hasMemory(requireNonNull(waiting))) {
            awaitMemory();
            return 0;
        }
        int frameBytes = serve(takeWaiting());
        connection.measure();
        connection.pauseOrResume();
        return frameBytes;
    }

    private int serve(BufferSlice frame) {
        connection.serve(frame);
        return frame.lengthBytes();
    }

    private boolean hasMemory(BufferSlice frame) {
        if (host.holding() || !account.mayStartRequest(frame.lengthBytes())) {
            return false;
        }
        Api api = apiOf(frame);
        if (account.isOfNode() || api == Api.PRODUCE) {
            return true;
        }
        boolean changesSession = api == Api.FETCH || api == Api.SHARE_FETCH || api == Api.SHARE_ACKNOWLEDGE;
        return !(changesSession && host.areSessionsHeldBack())
                && (frame.lengthBytes() <= MemoryBudget.SMALL_REQUEST_BYTES
                        || host.budget().mayDecodeLargeRequest(connection.user()));
    }

    /** Delaying a Produce request can cost a copy, so it is only delayed if the iteration has become very long. */
    private boolean isScheduled(BufferSlice frame) {
        return !account.isOfNode() && (apiOf(frame) != Api.PRODUCE || host.scheduler().isIterationLong());
    }

    private static @Nullable Api apiOf(BufferSlice frame) {
        return frame.lengthBytes() < Short.BYTES ? null
                : Api.forId(frame.buffer().getShort(frame.offset(), ByteOrder.BIG_ENDIAN));
    }

    private void awaitMemory() {
        BufferSlice frame = requireNonNull(waiting);
        state = State.AWAITING_MEMORY;
        host.budget().awaitAdmission(account, () -> hasMemory(frame), this::proceed);
    }

    private void proceed() {
        if (isScheduled(requireNonNull(waiting))) {
            awaitTime();
        } else {
            run();
        }
    }

    /** A node's first requests must not wait behind clients on another listener that have the same address. */
    private void awaitTime() {
        state = State.AWAITING_TIME;
        queueName = connection.listenerName() + " " + connection.user();
        host.scheduler().enqueue(queueName, this);
    }

    private BufferSlice takeWaiting() {
        BufferSlice frame = requireNonNull(waiting);
        waiting = null;
        state = State.IDLE;
        memory.releaseKept(frame);
        return frame;
    }
}
