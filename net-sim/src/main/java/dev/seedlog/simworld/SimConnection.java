package dev.seedlog.simworld;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Outbound;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.RandomSource;
import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.RandomValues;
import dev.seedlog.simworld.engine.SimContext;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.simworld.engine.Trace;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** One end of a simulated TCP connection. */
final class SimConnection implements Connection, Endpoint {

    private static final byte[] END = new byte[0];
    private static final long FIRST_RETRY_NANOS = 1_000_000_000;
    private static final int CONNECT_ATTEMPTS = 4;
    private static final int TINY_PIECE = 16;
    private static final int SMALL_PIECE = 4096;
    private static final int TINY_PERMILLE = 250;
    private static final int LOSE_IN_FLIGHT_PERMILLE = 500;

    /** The states of a connection. */
    private enum State {
        /** The other end has not responded yet. */
        CONNECTING,
        /** Bytes are sent in both directions. */
        OPEN,
        /** Closed by this end, but queued bytes are still sent. */
        DRAINING,
        /** Closed. */
        CLOSED
    }

    private final long id;
    private final TcpNetwork network;
    private final SimContext context;
    private NetworkIo io;
    private final SimProcess process;
    private ShardTrace trace;
    private final @Nullable SimHost remoteMachine;
    private final HostPort local;
    private final HostPort remote;
    private final RandomSource random;
    private final SimSendQueue queue = new SimSendQueue();
    private final Deque<byte[]> unread = new ArrayDeque<>();
    private final boolean chunked;
    private @Nullable Link way;
    private @Nullable ConnectionHandler handler;
    private @Nullable SimConnection peer;
    private State state;
    private @Nullable TlsConfig tls;
    private @Nullable String peerName;
    private boolean plainToTls;
    private boolean touched;
    private boolean handshakeBegun;
    private boolean draining;
    private boolean endSent;
    private boolean refused;
    private boolean readsPaused;
    private boolean incomingLost;
    private boolean silenced;
    private boolean lostPower;
    private boolean sentIntoTheVoid;
    private int maxReadBytes = Integer.MAX_VALUE;
    private int unacknowledged;
    private long lastArrival;
    private @Nullable MutableDirectBuffer target;
    private int targetOffset;
    private int targetLeft;

    private SimConnection(TcpNetwork network, NetworkIo io, @Nullable SimHost remoteMachine, HostPort local,
            HostPort remote,
            State state) {
        this.network = network;
        this.context = network.context();
        this.io = io;
        this.process = io.process();
        this.trace = io.trace();
        this.id = network.nextConnectionId();
        this.remoteMachine = remoteMachine;
        this.local = local;
        this.remote = remote;
        this.state = state;
        this.random = process.random().fork("connection/" + id);
        this.chunked = RandomValues.chance(random, context.options().network().chunkedPermille());
        network.opened(this);
        process.opened(this);
    }

    /** Opens a connection at the end of the turn. The target is null if the host does not exist. */
    static SimConnection open(TcpNetwork network, NetworkIo io, ConnectionHandler handler, HostPort local,
            HostPort remote, @Nullable SimHost remoteMachine, @Nullable TlsConfig tls) {
        SimConnection connection = new SimConnection(network, io, remoteMachine, local, remote, State.CONNECTING);
        connection.handler = handler;
        connection.tls = tls;
        connection.touch();
        return connection;
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public HostPort remote() {
        return remote;
    }

    @Override
    public HostPort local() {
        return local;
    }

    @Override
    public @Nullable String peerName() {
        return peerName;
    }

    @Override
    public boolean trySend(Outbound message) {
        if (state == State.CLOSED || state == State.DRAINING) {
            message.releaseRegions();
            return true;
        }
        if (queue.sizeBytes() >= context.options().network().queueLimitBytes()) {
            refused = true;
            return false;
        }
        queue.add(message);
        context.countMessage();
        touch();
        return true;
    }

    @Override
    public long queuedBytes() {
        return queue.sizeBytes();
    }

    @Override
    public long memoryBytes() {
        return queue.memoryBytes();
    }

    @Override
    public void pauseReads() {
        readsPaused = true;
    }

    @Override
    public void resumeReads() {
        if (readsPaused) {
            readsPaused = false;
            for (int i = unread.size(); i > 0; i--) {
                io.addInput(this::deliverNext);
            }
        }
    }

    @Override
    public void limitReads(int maxBytes) {
        maxReadBytes = maxBytes;
    }

    @Override
    public void receiveInto(MutableDirectBuffer buffer, int offset, int length) {
        if (offset < 0 || length < 0 || offset > buffer.capacity() - length) {
            throw new IndexOutOfBoundsException(length + " bytes at " + offset + " of " + buffer.capacity());
        }
        target = buffer;
        targetOffset = offset;
        targetLeft = length;
    }

    @Override
    public void closeAfterSends(CloseReason why) {
        if (state == State.CONNECTING && queue.isEmpty()) {
            close(why);
        } else if (state == State.OPEN || state == State.CONNECTING) {
            // The handshake continues without the handler.
            draining = true;
            if (state == State.OPEN) {
                state = State.DRAINING;
            }
            touch();
        }
    }

    @Override
    public void close(CloseReason why) {
        if (state != State.CLOSED) {
            becomeClosed();
            queue.clear();
            touch();
        }
    }

    /** Executes the requests of the turn. */
    private void turnEnded() {
        touched = false;
        if (state == State.CONNECTING && !handshakeBegun) {
            handshakeBegun = true;
            attempt(0);
        } else if (state == State.CLOSED) {
            sendEnd(!unread.isEmpty());
        } else {
            transmit();
        }
    }

    @Override
    public long inOrder(long time) {
        lastArrival = Math.max(lastArrival, time);
        return lastArrival;
    }

    @Override
    public boolean isBetween(SimHost one, SimHost other) {
        SimHost here = process.machine();
        return here == one && remoteMachine == other || here == other && remoteMachine == one;
    }

    // ---- establishing ----

    private void attempt(int attempts) {
        if (state != State.CONNECTING) {
            return;
        }
        SimHost here = process.machine();
        if (remoteMachine == null) {
            context.in(FIRST_RETRY_NANOS / 1000, () -> closedByOthers(CloseReason.UNREACHABLE));
        } else if (!remoteMachine.powered() || network.link(here, remoteMachine).hitsBlock()
                || network.link(remoteMachine, here).hitsBlock()) {
            if (attempts == CONNECT_ATTEMPTS) {
                closedByOthers(CloseReason.UNREACHABLE);
            } else {
                context.in(FIRST_RETRY_NANOS << attempts, () -> attempt(attempts + 1));
            }
        } else {
            carry(0, () -> requestArrived(attempts));
        }
    }

    /** Runs on the destination host. */
    private void requestArrived(int attempts) {
        if (state != State.CONNECTING) {
            return;
        }
        if (!requireNonNull(remoteMachine).powered()) {
            context.in(FIRST_RETRY_NANOS, () -> attempt(Math.min(attempts + 1, CONNECT_ATTEMPTS)));
            return;
        }
        SimListener bound = network.reach(remoteMachine, remote.port());
        if (bound == null || !SimTls.agree(bound.tls(), tls)) {
            CloseReason why = bound == null ? CloseReason.REFUSED : CloseReason.TLS_FAILED;
            network.link(remoteMachine, process.machine()).carry(this, 0, () -> closedByOthers(why));
            return;
        }
        SimConnection accepted = new SimConnection(network, bound.io(), process.machine(),
                new HostPort(remoteMachine.host(), remote.port()), local, State.OPEN);
        accepted.peer = this;
        accepted.peerName = SimTls.clientName(bound.tls(), tls);
        peerName = tls == null ? null : SimTls.nameOf(bound.tls());
        plainToTls = bound.tls() != null && tls == null;
        peer = accepted;
        accepted.pauseReads();
        bound.afterHold(() -> accepted.handOver(bound.next()));
        accepted.carry(0, this::established);
    }

    /** Takes this connection from the backlog, and gives it to a shard or closes it. */
    private void handOver(@Nullable SimListener listener) {
        if (listener == null) {
            close(CloseReason.OVER_LIMIT);
        } else {
            io = listener.io();
            trace = io.trace();
            io.addInput(() -> accept(listener));
            resumeReads();
        }
    }

    private void accept(SimListener listener) {
        trace.note(Trace.Kind.ACCEPTED, id, local.port());
        if (state == State.OPEN) {
            handler = listener.acceptor().accept(this);
            if (handler == null) {
                close(CloseReason.OVER_LIMIT);
            }
        }
    }

    private void established() {
        if (state == State.CLOSED || !process.alive()) {
            sendEnd(true);
            return;
        }
        if (state == State.CONNECTING) {
            state = draining ? State.DRAINING : State.OPEN;
            io.addInput(() -> {
                if (state == State.OPEN) {
                    trace.note(Trace.Kind.CONNECTED, id, remote.port());
                    requireHandler().onConnected();
                }
            });
            transmit();
        }
    }

    // ---- sending ----

    private void transmit() {
        // An acknowledgement can arrive during a turn, whose messages must wait for its end.
        if (touched || state != State.OPEN && state != State.DRAINING || peer == null) {
            return;
        }
        if (plainToTls && !queue.isEmpty()) {
            queue.clear();
            sendEnd(true);
            closedByOthers(CloseReason.RESET);
            return;
        }
        SimOptions.NetworkOptions options = context.options().network();
        while (!queue.isEmpty() && unacknowledged < options.windowBytes() && queue.failure() == null) {
            byte[] bytes = queue.take(piece(options.windowBytes() - unacknowledged));
            if (bytes.length > 0) {
                unacknowledged += bytes.length;
                context.ioObserver().onSent(Math.min(id, peer.id), id < peer.id, process.name(), peer.process.name(),
                        bytes);
                carry(bytes.length, () -> requirePeer().arrived(bytes));
            }
        }
        if (queue.failure() != null) {
            queue.clear();
            sendEnd(true);
            closedByOthers(queue.failure());
        } else if (state == State.DRAINING && queue.isEmpty()) {
            becomeClosed();
            sendEnd(false);
        } else if (refused && queue.sizeBytes() <= options.queueLimitBytes() / 2) {
            refused = false;
            io.addInput(this::notifyWritable);
        }
    }

    private int piece(int headroom) {
        if (!chunked) {
            return headroom;
        }
        context.hits().hit(Hits.Kind.CHUNKED);
        int limit = RandomValues.chance(random, TINY_PERMILLE) ? TINY_PIECE : SMALL_PIECE;
        return Math.min(headroom, 1 + random.nextInt(limit));
    }

    private void notifyWritable() {
        if (state == State.OPEN) {
            trace.note(Trace.Kind.WRITABLE, id, 0);
            requireHandler().onWritable();
        }
    }

    /** Sends the end of the stream after all queued bytes. */
    private void sendEnd(boolean abortive) {
        if (endSent) {
            return;
        }
        endSent = true;
        forget();
        if (peer != null) {
            carry(0, abortive ? () -> requirePeer().closedByOthers(CloseReason.RESET)
                    : () -> requirePeer().arrived(END));
        }
    }

    // ---- receiving ----

    private void arrived(byte[] bytes) {
        if (incomingLost) {
            if (silenced) {
                context.hits().hit(Hits.Kind.HALF_OPEN);
            }
            return;
        }
        if (lostPower) {
            requirePeer().sentIntoTheVoid(process.machine().powered());
        } else if (state == State.OPEN && process.alive()) {
            unread.add(bytes);
            if (!readsPaused) {
                io.addInput(this::deliverNext);
            }
        }
    }

    private void deliverNext() {
        if (state != State.OPEN || readsPaused || unread.isEmpty()) {
            return;
        }
        byte[] bytes = unread.poll();
        if (bytes == END) {
            notifyClosed(CloseReason.PEER_CLOSED);
            return;
        }
        if (bytes.length - targetLeft > maxReadBytes) {
            unread.addFirst(Arrays.copyOfRange(bytes, targetLeft + maxReadBytes, bytes.length));
            io.addInput(this::deliverNext);
            bytes = Arrays.copyOf(bytes, targetLeft + maxReadBytes);
        }
        UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        trace.note(Trace.Kind.BYTES, id, buffer);
        long peerId = requirePeer().id;
        context.ioObserver().onRead(Math.min(id, peerId), peerId < id, bytes.length);
        io.received(bytes);
        int at = 0;
        while (at < bytes.length && state == State.OPEN) {
            if (targetLeft > 0) {
                at += deliverToTarget(buffer, at);
            } else {
                int from = at;
                at = bytes.length;
                requireHandler().onBytes(buffer, from, at - from);
            }
        }
        if (peer != null) {
            peer.acknowledged(bytes.length);
        }
    }

    private int deliverToTarget(UnsafeBuffer bytes, int at) {
        int count = Math.min(targetLeft, bytes.capacity() - at);
        MutableDirectBuffer into = target;
        int offset = targetOffset;
        requireNonNull(into).putBytes(offset, bytes, at, count);
        targetOffset += count;
        targetLeft -= count;
        if (targetLeft == 0) {
            target = null;
        }
        requireHandler().onBytes(into, offset, count);
        return count;
    }

    /** The other end's program has read bytes. The acknowledgement is only sent if it is needed. */
    private void acknowledged(int bytes) {
        if (queue.isEmpty()) {
            unacknowledged -= bytes;
        } else {
            requirePeer().carry(0, () -> {
                unacknowledged -= bytes;
                transmit();
            });
        }
    }

    // ---- ending ----

    /** The connection was closed by the network or the peer. The handler is called in the next turn. */
    private void closedByOthers(CloseReason why) {
        if (state != State.CLOSED && process.alive()) {
            unread.clear();
            queue.clear();
            io.addInput(() -> notifyClosed(why));
        }
    }

    private void notifyClosed(CloseReason why) {
        if (state == State.CLOSED) {
            return;
        }
        boolean heard = state != State.DRAINING && !draining && handler != null;
        becomeClosed();
        endSent = true;
        queue.clear();
        unread.clear();
        forget();
        if (heard) {
            trace.note(Trace.Kind.CLOSED, id, why.ordinal());
            requireHandler().onClosed(why);
        }
    }

    @Override
    public void processExited() {
        becomeClosed();
        queue.clear();
        sendEnd(!unread.isEmpty());
    }

    @Override
    public void processKilled(RandomSource chance) {
        die(chance);
        sendEnd(true);
    }

    @Override
    public void powerLost(RandomSource chance) {
        die(chance);
        lostPower = true;
        forget();
    }

    private void die(RandomSource chance) {
        becomeClosed();
        queue.clear();
        if (peer != null && RandomValues.chance(chance, LOSE_IN_FLIGHT_PERMILLE)) {
            peer.incomingLost = true;
        }
    }

    private void becomeClosed() {
        state = State.CLOSED;
        if (peer != null && peer.state == State.CLOSED) {
            context.ioObserver().onClosed(Math.min(id, peer.id));
        }
    }

    @Override
    public void reset() {
        if (state == State.OPEN) {
            context.hits().hit(Hits.Kind.RESET);
        }
        incomingLost = true;
        closedByOthers(CloseReason.RESET);
    }

    @Override
    public void disconnectIfAt(int port) {
        if (local.port() == port) {
            incomingLost = true;
            closedByOthers(CloseReason.RESET);
            sendEnd(true);
        }
    }

    @Override
    public void silence() {
        silenced = true;
        incomingLost = true;
    }

    private void sentIntoTheVoid(boolean machineIsUp) {
        sentIntoTheVoid = true;
        if (machineIsUp) {
            machineBooted(requireNonNull(remoteMachine));
        }
    }

    @Override
    public void machineBooted(SimHost machine) {
        if (machine == remoteMachine && sentIntoTheVoid && !silenced) {
            sentIntoTheVoid = false;
            network.link(remoteMachine, process.machine())
                    .carry(this, 0, () -> closedByOthers(CloseReason.RESET));
        }
    }

    private void forget() {
        network.closed(this);
        process.closed(this);
    }

    private void touch() {
        if (!touched) {
            touched = true;
            io.addOutput(this::turnEnded);
        }
    }

    private void carry(long bytes, Runnable arrival) {
        if (way == null) {
            way = network.link(process.machine(), requireNonNull(remoteMachine));
        }
        way.carry(this, bytes, arrival);
    }

    /** The handler, once this connection has an owner. */
    private ConnectionHandler requireHandler() {
        return requireNonNull(handler);
    }

    /** The other end, once this connection is established. */
    private SimConnection requirePeer() {
        return requireNonNull(peer);
    }
}
