package dev.seedlog.wire.frame;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.Listener;
import dev.seedlog.env.Network;
import dev.seedlog.wire.Api;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A peer whose responses the test sets, and the network that connects to it. */
public final class FakePeer implements Network, Connection {
    private final List<HostPort> connected = new ArrayList<>();
    private ConnectionHandler handler;
    private CloseReason closed;
    private boolean rejecting;
    private int sent;

    /** The addresses of all connections, the first one first. */
    public List<HostPort> connected() {
        return connected;
    }

    /** The reason why this side closed the last connection, or null. */
    public CloseReason closedWhy() {
        return closed;
    }

    /** Rejects to send, or sends again. */
    public void reject(boolean rejects) {
        rejecting = rejects;
    }

    /** The number of messages that it has received. */
    public int sent() {
        return sent;
    }

    /** Accepts the connection. */
    public void accept() {
        handler.onConnected();
    }

    /** Closes the connection from outside. */
    public void end(CloseReason why) {
        handler.onClosed(why);
    }

    /** Responds with ApiVersions of version 0. */
    public void respond(int correlationId, int errorCode) {
        deliver(ByteBuffer.allocate(14).putInt(10).putInt(correlationId).putShort((short) errorCode).putInt(0)
                .array());
    }

    /** Responds to the first request of a connection: this peer serves one API in these versions. */
    public void serves(Api api, int lowest, int highest) {
        deliver(ByteBuffer.allocate(20).putInt(16).putInt(0).putShort((short) 0).putInt(1).putShort(api.id())
                .putShort((short) lowest).putShort((short) highest).array());
    }

    /** Delivers bytes. */
    public void deliver(byte[] bytes) {
        handler.onBytes(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    @Override
    public Connection connect(HostPort to, ConnectionHandler newHandler) {
        handler = newHandler;
        connected.add(to);
        return this;
    }

    @Override
    public Listener listen(HostPort at, Acceptor acceptor) {
        throw new AssertionError("a channel has no listener");
    }

    @Override
    public boolean trySend(Outbound message) {
        sent += rejecting ? 0 : 1;
        return !rejecting;
    }

    @Override
    public void close(CloseReason why) {
        closed = why;
    }

    @Override
    public void closeAfterSends(CloseReason why) {
        closed = why;
    }

    @Override
    public long id() {
        return 1;
    }

    @Override
    public HostPort remote() {
        return new HostPort("peer", 9_092);
    }

    @Override
    public HostPort local() {
        return new HostPort("here", 1);
    }

    @Override
    public long queuedBytes() {
        return 0;
    }

    @Override
    public void pauseReads() {
    }

    @Override
    public void resumeReads() {
    }

    @Override
    public void receiveInto(MutableDirectBuffer target, int offset, int length) {
    }
}
