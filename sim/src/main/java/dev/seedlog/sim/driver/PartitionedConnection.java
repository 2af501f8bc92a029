package dev.seedlog.sim.driver;

import dev.seedlog.base.Outbound;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.sim.cluster.ForwardingConnection;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.agrona.DirectBuffer;

/**
 * A connection between two real nodes that an injected network partition can break. The first I/O event during a
 * network partition is dropped, as are all later events, so the connecting node's requests time out. When the partition
 * heals, the connection is reset, as if a firewall had lost its state. The accepting node sees the connection close
 * immediately.
 */
final class PartitionedConnection extends ForwardingConnection implements ConnectionHandler {

    private static final long HEAL_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final BooleanSupplier isCutOff;
    private final ConnectionHandler handler;
    private final Timer healCheck;
    private final Connection socket;
    private boolean isConnected;
    private boolean isBroken;
    private boolean isClosed;

    /**
     * Opens the connection.
     *
     * @param isCutOff whether a partition separates the two nodes now
     * @param connect opens the socket for a handler
     */
    PartitionedConnection(
            Timers timers,
            BooleanSupplier isCutOff,
            ConnectionHandler handler,
            Function<ConnectionHandler, Connection> connect) {
        this.isCutOff = isCutOff;
        this.handler = handler;
        this.healCheck = timers.create("partition", this::resetIfHealed);
        this.socket = connect.apply(this);
    }

    /** Breaks an open connection if it crosses a partition now. Returns whether it is intact. */
    private boolean checkIntact() {
        if (!isBroken && !isClosed && isCutOff.getAsBoolean()) {
            isBroken = true;
            socket.close(CloseReason.DONE);
            healCheck.startIn(HEAL_CHECK_NANOS);
        }
        return !isBroken;
    }

    private void resetIfHealed() {
        if (isCutOff.getAsBoolean()) {
            healCheck.startIn(HEAL_CHECK_NANOS);
        } else {
            handler.onClosed(isConnected ? CloseReason.RESET : CloseReason.UNREACHABLE);
        }
    }

    @Override
    public void onConnected() {
        if (checkIntact()) {
            isConnected = true;
            handler.onConnected();
        }
    }

    @Override
    public void onBytes(DirectBuffer buffer, int offset, int length) {
        if (checkIntact()) {
            handler.onBytes(buffer, offset, length);
        }
    }

    @Override
    public void onWritable() {
        if (checkIntact()) {
            handler.onWritable();
        }
    }

    @Override
    public void onClosed(CloseReason why) {
        if (checkIntact()) {
            isClosed = true;
            handler.onClosed(why);
        }
    }

    @Override
    public boolean trySend(Outbound message) {
        // The closed socket of a broken connection drops the message, and releases its file regions.
        checkIntact();
        return socket.trySend(message);
    }

    @Override
    public void closeAfterSends(CloseReason why) {
        checkIntact();
        endForHandler();
        socket.closeAfterSends(why);
    }

    @Override
    public void close(CloseReason why) {
        endForHandler();
        socket.close(why);
    }

    private void endForHandler() {
        isClosed = true;
        healCheck.stop();
    }

    @Override
    protected Connection delegate() {
        return socket;
    }
}
