package dev.seedlog.sim.storm;

import static java.util.Objects.requireNonNull;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The fault injection proxy in front of all nodes. Delays, blocks, cuts and resets connections on a single thread.
 * Commands from other threads are applied asynchronously, in order.
 */
final class Proxy implements Closeable {

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int BACKLOG = 200;
    private static final long MILLI = 1_000_000;
    private static final long IDLE_MILLIS = 1_000;
    private static final long BIND_RETRY_MILLIS = 10;
    private static final long BIND_PATIENCE_NANOS = 10_000 * MILLI;

    /** The listener for connections to a node. */
    private final class NodeAcceptor {
        private final int node;
        private final InetSocketAddress at;
        private final InetSocketAddress target;
        private @Nullable ServerSocketChannel channel;
        private boolean refuses;
        private long takenSince;

        private NodeAcceptor(int node, int port, int targetPort) {
            this.node = node;
            this.at = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            this.target = new InetSocketAddress(InetAddress.getLoopbackAddress(), targetPort);
        }

        private void open() throws IOException {
            ServerSocketChannel opened = ServerSocketChannel.open();
            try {
                opened.setOption(StandardSocketOptions.SO_REUSEADDR, true);
                opened.configureBlocking(false);
                opened.bind(at, BACKLOG);
                opened.register(selector, SelectionKey.OP_ACCEPT, this);
                channel = opened;
            } finally {
                if (channel == null) {
                    opened.close();
                }
            }
        }

        private boolean isToOpen() {
            return channel == null && !refuses;
        }

        /** The port may still be in use: a child process has copies of all open files until it starts. */
        private void openIfFree(long now) throws IOException {
            try {
                open();
                takenSince = 0;
            } catch (BindException e) {
                takenSince = takenSince == 0 ? now : takenSince;
                if (now - takenSince > BIND_PATIENCE_NANOS) {
                    throw e;
                }
            }
        }

        private void shut() throws IOException {
            if (channel != null) {
                channel.close();
                channel = null;
                // The port is only free after a selection.
                selector.selectNow();
            }
        }

        private void accept() throws IOException {
            for (SocketChannel near = channel == null ? null : channel.accept(); near != null; near =
                    requireNonNull(channel).accept()) {
                near.configureBlocking(false);
                connections.add(new ProxiedConnection(parties, node, target, near, selector));
            }
        }
    }

    /** A command for the proxy's thread. */
    @FunctionalInterface
    private interface Command {
        void run() throws IOException;
    }

    private final Parties parties;
    private final ProxyLink[][] links;
    private final Selector selector;
    private final List<NodeAcceptor> doors = new ArrayList<>();
    private final List<ProxiedConnection> connections = new ArrayList<>();
    private final Queue<Command> commands = new ConcurrentLinkedQueue<>();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final Thread thread = new Thread(this::run, "proxy");
    private volatile boolean closed;

    Proxy(Parties parties) throws IOException {
        this.parties = parties;
        this.selector = Selector.open();
        this.links = new ProxyLink[parties.count()][parties.nodes() + 1];
        for (ProxyLink[] each : links) {
            Arrays.fill(each, ProxyLink.CLEAR);
        }
    }

    /**
     * Adds a listener before the start.
     *
     * @param port the port to listen at
     * @param targetPort the port of the node
     */
    void door(int node, int port, int targetPort) throws IOException {
        NodeAcceptor door = new NodeAcceptor(node, port, targetPort);
        door.open();
        doors.add(door);
    }

    /** Starts the thread. */
    void start() {
        thread.setDaemon(true);
        thread.start();
    }

    /** The exception that has stopped the thread. */
    @Nullable Throwable failure() {
        return failure.get();
    }

    private void ask(Command command) {
        commands.add(command);
        selector.wakeup();
    }

    /** Refuses connections to a node, or accepts them again. */
    void refuse(int node, boolean refused) {
        ask(() -> {
            for (NodeAcceptor door : doors) {
                if (door.node == node) {
                    door.refuses = refused;
                    if (refused) {
                        door.shut();
                    }
                }
            }
        });
    }

    /** Sets the state of connections from a party to a node. */
    void link(int party, int node, ProxyLink link) {
        ask(() -> links[party][node] = link);
    }

    /** Breaks connections of some parties to a node after so many more bytes. */
    void cut(IntPredicate whose, int node, int bytes) {
        ask(() -> connections.stream().filter(each -> each.node() == node && whose.test(each.party())).forEach(each -> {
            if (bytes == 0) {
                each.reset();
            } else {
                each.cutAfter(bytes);
            }
        }));
    }

    /** Makes connections of some parties to a node half-open. */
    void deafen(IntPredicate whose, int node) {
        ask(() -> connections.stream().filter(each -> each.node() == node && whose.test(each.party()))
                .forEach(ProxiedConnection::deafen));
    }

    /** Closes the half-open connections to a node. */
    void endDeafness(int node) {
        ask(() -> connections.stream().filter(each -> each.node() == node && each.deaf())
                .forEach(ProxiedConnection::reset));
    }

    private void run() {
        try {
            while (!closed) {
                selector.select(waitMillis());
                for (Command command = commands.poll(); command != null; command = commands.poll()) {
                    command.run();
                }
                long now = System.nanoTime();
                for (NodeAcceptor door : doors) {
                    if (door.isToOpen()) {
                        door.openIfFree(now);
                    }
                }
                for (SelectionKey key : selector.selectedKeys()) {
                    if (key.attachment() instanceof NodeAcceptor door) {
                        door.accept();
                    }
                }
                connections.forEach(each -> each.advance(buffer, link(each), now));
                connections.removeIf(ProxiedConnection::isClosed);
                selector.selectedKeys().clear();
            }
        } catch (IOException | RuntimeException e) {
            failure.set(e);
        } finally {
            release();
        }
    }

    /** Connections of unknown parties have no faults. */
    private ProxyLink link(ProxiedConnection connection) {
        return connection.party() == Parties.ALL ? ProxyLink.CLEAR : links[connection.party()][connection.node()];
    }

    private long waitMillis() {
        long due = Long.MAX_VALUE;
        long now = System.nanoTime();
        for (ProxiedConnection each : connections) {
            long next = each.dueNanos(link(each));
            if (next != Long.MAX_VALUE) {
                due = Math.min(due, Math.max(0, next - now));
            }
        }
        long max = doors.stream().anyMatch(NodeAcceptor::isToOpen) ? BIND_RETRY_MILLIS : IDLE_MILLIS;
        // At least 1, because 0 would wait forever.
        return Math.max(1, Math.min(max, due / MILLI));
    }

    private void release() {
        connections.forEach(ProxiedConnection::reset);
        try {
            for (NodeAcceptor door : doors) {
                door.shut();
            }
            selector.close();
        } catch (IOException e) {
            failure.compareAndSet(null, e);
        }
    }

    @Override
    public void close() {
        closed = true;
        selector.wakeup();
    }
}
