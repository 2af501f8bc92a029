package dev.seedlog.real.network;

import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Timers;
import dev.seedlog.real.base.Inbox;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives a shard's socket I/O. Holds the selector, the connections waiting for each event loop phase, and the resources
 * shared by all the shard's sockets.
 */
public final class ShardSockets {

    private static final Logger LOG = LoggerFactory.getLogger(ShardSockets.class);
    /**
     * The maximum number of closed connections that may still be sending. Each holds a descriptor and a send queue
     * outside any budget, and a client without a password creates such a connection with every failed authentication.
     */
    private static final int MAX_CLOSING = 16;

    private final Selector selector;
    private final Inbox inbox;
    private final Timers timers;
    private final SocketSettings settings;
    private final int sendLimitBytes;
    private final NetworkBuffers buffers;
    private final NetworkServices services;
    private final RepeatedEvents tlsFailures = new RepeatedEvents(LOG::warn);

    private final Consumer<SelectionKey> collect = this::collect;
    private SelectionKey[] ready = new SelectionKey[64];
    private int readyCount;

    /** Connections with callbacks for the next network phase. */
    private final ArrayDeque<SelectableConnection> notices = new ArrayDeque<>();
    /** Connections that could not be read because the receive buffer was full. They are first in the next turn. */
    private ArrayDeque<SelectableConnection> starved = new ArrayDeque<>();
    private ArrayDeque<SelectableConnection> starvedBefore = new ArrayDeque<>();
    private List<SelectableConnection> toFlush = new ArrayList<>();
    private List<SelectableConnection> flushing = new ArrayList<>();
    private boolean inInput;
    private long turn;
    private int closing;
    /** The closing connections that may be dropped, oldest first. */
    private final Set<SelectableConnection> expendable = new LinkedHashSet<>();

    /**
     * @param inbox the results of helper threads and other shards, for the network phase
     * @param sendLimitBytes the limit of queued bytes of a connection
     * @param buffers the buffers of this shard alone
     */
    public ShardSockets(Selector selector, Inbox inbox, Timers timers, SocketSettings settings,
            int sendLimitBytes, NetworkBuffers buffers, NetworkServices services) {
        this.selector = selector;
        this.inbox = inbox;
        this.timers = timers;
        this.settings = settings;
        this.sendLimitBytes = sendLimitBytes;
        this.buffers = buffers;
        this.services = services;
    }

    // ---- the turn of the shard

    /** Waits until a socket is ready, the shard is woken, or the timeout; 0 does not wait. */
    public void select(long timeoutMs) throws IOException {
        if (timeoutMs == 0) {
            selector.selectNow(collect);
        } else {
            selector.select(collect, timeoutMs);
        }
    }

    private void collect(SelectionKey key) {
        if (readyCount == ready.length) {
            ready = Arrays.copyOf(ready, 2 * readyCount);
        }
        ready[readyCount++] = key;
    }

    /** Runs the network phase. */
    public void input() {
        inInput = true;
        turn++;
        buffers.slab().reset();
        inbox.run();
        for (int left = notices.size(); left > 0; left--) {
            notices.poll().deliverNotices();
        }
        ArrayDeque<SelectableConnection> first = starved;
        starved = starvedBefore;
        starvedBefore = first;
        for (SelectableConnection reader = first.poll(); reader != null; reader = first.poll()) {
            reader.readStarved();
        }
        for (int i = 0; i < readyCount; i++) {
            SelectionKey key = ready[i];
            ready[i] = null;
            if (key.isValid()) {
                ((Selectable) key.attachment()).onReady(key.readyOps());
            }
        }
        readyCount = 0;
        inInput = false;
    }

    /** Whether there is work that the selector does not report. */
    public boolean hasWork() {
        return !notices.isEmpty() || !inbox.isEmpty() || !starved.isEmpty();
    }

    /** Sends the output of the turn. */
    public void release() {
        List<SelectableConnection> now = toFlush;
        toFlush = flushing;
        flushing = now;
        for (int i = 0; i < now.size(); i++) {
            now.get(i).flush();
        }
        now.clear();
    }

    /** Whether closed connections still have bytes to send. */
    public boolean isClosing() {
        return closing > 0;
    }

    /** Closes everything immediately. */
    public void abandon() throws IOException {
        for (SelectionKey key : selector.keys()) {
            ((Selectable) key.attachment()).abandon();
        }
        selector.close();
    }

    // ---- for the sockets

    SelectionKey register(SelectableChannel channel, int ops, Selectable owner) throws IOException {
        return channel.register(selector, ops, owner);
    }

    /** Removes closed channels from the selector, which frees their ports. */
    void letGo() {
        try {
            if (selector.isOpen()) {
                selector.selectNow(collect);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void flushLater(SelectableConnection connection) {
        toFlush.add(connection);
    }

    void noticeLater(SelectableConnection connection) {
        notices.add(connection);
    }

    void readNextTurn(SelectableConnection connection) {
        starved.add(connection);
    }

    void closingBegins(SelectableConnection connection, CloseReason why) {
        closing++;
        if (why != CloseReason.SHUTDOWN && expendable.add(connection) && expendable.size() > MAX_CLOSING) {
            expendable.iterator().next().abandon();
        }
    }

    void closingEnds(SelectableConnection connection) {
        expendable.remove(connection);
        closing--;
    }

    boolean inInput() {
        return inInput;
    }

    long turn() {
        return turn;
    }

    /** The callbacks for the next network phase. */
    Inbox inbox() {
        return inbox;
    }

    Timers timers() {
        return timers;
    }

    SocketSettings settings() {
        return settings;
    }

    int sendLimitBytes() {
        return sendLimitBytes;
    }

    NetworkBuffers buffers() {
        return buffers;
    }

    NetworkServices services() {
        return services;
    }

    /** Resolves a name on another thread. The result arrives in the network phase; empty if there is none. */
    void lookUp(String host, Consumer<InetAddress[]> found) {
        services.names().lookUp(host, inbox, found);
    }

    /** Logs the failure of a connection, which clients and retries can repeat. */
    void logTlsFailure(String event) {
        tlsFailures.add(System.nanoTime(), event, "");
    }
}
