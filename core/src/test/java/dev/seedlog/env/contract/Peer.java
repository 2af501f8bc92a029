package dev.seedlog.env.contract;

import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** One end of a connection, which records all events. Thread-safe. */
public class Peer implements ConnectionHandler {

    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final List<CloseReason> closings = new ArrayList<>();
    private Consumer<Peer> afterBytes = peer -> {};
    private Connection connection;
    private boolean connected;
    private boolean outlivesInput;
    private int inputEnds;
    private int arrivals;
    private int writableCalls;

    /** Accepts a connection with this handler. */
    public final ConnectionHandler accepted(Connection accepted) {
        opened(accepted);
        return this;
    }

    /** Records the connection that this handler serves, and returns it. */
    public final synchronized Connection opened(Connection opened) {
        connection = opened;
        return opened;
    }

    /** Runs code on the shard after each arrival of bytes. */
    public final synchronized Peer afterBytesDo(Consumer<Peer> code) {
        afterBytes = code;
        return this;
    }

    @Override
    public void onConnected() {
        synchronized (this) {
            connected = true;
        }
    }

    @Override
    public void onBytes(DirectBuffer buffer, int offset, int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        synchronized (this) {
            received.write(bytes, 0, length);
            arrivals++;
        }
        afterBytes.accept(this);
    }

    @Override
    public void onWritable() {
        synchronized (this) {
            writableCalls++;
        }
    }

    /** Keeps the connection open at the end of its input. */
    public final synchronized void outliveInput() {
        outlivesInput = true;
    }

    @Override
    public boolean onInputEnded() {
        synchronized (this) {
            inputEnds++;
            return outlivesInput;
        }
    }

    /** The number of notifications that the input has ended: at most one. */
    public final synchronized int inputEnds() {
        return inputEnds;
    }

    @Override
    public void onClosed(CloseReason why) {
        synchronized (this) {
            closings.add(why);
        }
    }

    /** The connection, or null if none was accepted or opened yet. */
    public final synchronized Connection connection() {
        return connection;
    }

    /** Whether {@link #onConnected()} was called. */
    public final synchronized boolean connected() {
        return connected;
    }

    /** All received bytes. */
    public final synchronized byte[] received() {
        return received.toByteArray();
    }

    /** The number of received bytes. */
    public final synchronized int receivedBytes() {
        return received.size();
    }

    /** The number of arrivals. */
    public final synchronized int arrivals() {
        return arrivals;
    }

    /** The number of notifications that the connection is writable again. */
    public final synchronized int writableCalls() {
        return writableCalls;
    }

    /** The reasons of all close notifications: at most one. */
    public final synchronized List<CloseReason> closings() {
        return List.copyOf(closings);
    }

    /** Whether the connection was closed, but not by this end. */
    public final synchronized boolean closed() {
        return !closings.isEmpty();
    }
}
