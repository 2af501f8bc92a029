package dev.seedlog.server.connection;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.Timer;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.Principal;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.RequestOrigin;
import dev.seedlog.server.metrics.ListenerMetrics;
import dev.seedlog.server.sasl.SaslListener;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.frame.FrameAssembler;
import dev.seedlog.wire.frame.FrameHandler;
import dev.seedlog.wire.frame.FrameSizeException;
import java.util.ArrayDeque;
import org.agrona.DirectBuffer;

/**
 * The connection of a client. It reads requests and sends responses in the same order.
 *
 * <p>It stops reading while too many requests wait for a response, or while the client does not read its responses.
 */
public final class ClientConnection extends RequestOrigin implements ConnectionHandler {

    private final ConnectionManager host;
    private final Connection connection;
    private final ListenerMetrics metrics;
    private final ConnectionLogin login;
    private final FrameAssembler frames;
    private final ArrayDeque<RequestContext> inFlight = new ArrayDeque<>();

    private ClientInfo client;
    private boolean identified;
    private boolean admitted;
    private boolean sendRefused;
    private boolean draining;
    private boolean closed;
    private Timer muted;
    private long mutedUntilNanos;
    private long lastActiveNanos;
    private long lastQueuedBytes;

    ClientConnection(ConnectionManager host, Connection connection, String listenerName) {
        this.host = host;
        this.connection = connection;
        this.metrics = host.counts().of(listenerName);
        SaslListener sasl = host.sasl().find(listenerName);
        this.login = sasl == null ? null : new ConnectionLogin(this, host, sasl);
        this.client = new ClientInfo(sasl == null ? Principal.ANONYMOUS : null, connection.remote(), listenerName);
        int largest = host.limits().largestRequestBytes();
        this.frames = new FrameAssembler(connection, sasl == null ? host.frameBuffers() : host.loginBuffers(),
                sasl == null ? largest : Math.min(largest, sasl.config().largestMessageBytes()), new Requests());
        this.lastActiveNanos = host.nanoTime();
    }

    @Override
    public ClientInfo client() {
        return client;
    }

    @Override
    public ConnectionLogin login() {
        return login;
    }

    @Override
    public boolean isLoggedIn() {
        return login == null || login.isValid(host.nanoTime());
    }

    /** The metrics of the connection's listener. */
    ListenerMetrics metrics() {
        return metrics;
    }

    /** The client has logged in with SASL, with a delegation token unless its id is null. */
    void loggedIn(Principal principal, String tokenId) {
        client = new ClientInfo(principal, client.address(), client.listenerName(), tokenId);
        frames.limit(host.frameBuffers(), host.limits().largestRequestBytes());
    }

    /** Sends a message of SASL without a response header. */
    void sendBare(byte[] message) {
        if (!host.sendBare(connection, metrics.connections().traffic(), message)) {
            close(CloseReason.OVER_LIMIT);
        }
    }

    @Override
    public boolean closed() {
        return closed;
    }

    /** The number of the connection, unique on this shard. */
    public long id() {
        return connection.id();
    }

    @Override
    public void close(CloseReason why) {
        if (!closed) {
            connection.close(why);
            ended();
        }
    }

    @Override
    public void reject(String why) {
        host.logRejection("Closing a connection of " + remote().host() + ": " + why);
        close(CloseReason.PROTOCOL_ERROR);
    }

    /** Closes the connection after the queued responses were sent. */
    void finish(CloseReason why) {
        if (!closed) {
            connection.closeAfterSends(why);
            ended();
        }
    }

    @Override
    public void onBytes(DirectBuffer buffer, int offset, int length) {
        lastActiveNanos = host.nanoTime();
        metrics.connections().traffic().read(length);
        try {
            if (!identified) {
                identify();
            }
            frames.onBytes(buffer, offset, length);
        } catch (RuntimeException | StackOverflowError e) {
            // No request was decoded that could get an error.
            host.pipeline().failures().contain("Reading a request", remote(), e);
            close(CloseReason.PROTOCOL_ERROR);
        }
    }

    /** Derives the principal of a client without SASL from its certificate, which is known with the first bytes. */
    private void identify() {
        identified = true;
        if (login == null) {
            Principal principal = host.certificates().of(client.listenerName(), connection.peerName());
            if (principal == null) {
                reject("no rule of ssl.principal.mapping.rules matches '" + connection.peerName() + "'");
            } else {
                client = new ClientInfo(principal, client.address(), client.listenerName());
                if (host.certificates().hasTls(client.listenerName())) {
                    metrics.logins().succeeded();
                }
            }
        }
    }

    @Override
    public void onWritable() {
        sendRefused = false;
        drain();
    }

    @Override
    public void onClosed(CloseReason why) {
        if (!closed) {
            if (why == CloseReason.TLS_FAILED) {
                metrics.logins().failed(false);
            }
            ended();
        }
    }

    @Override
    public void begin(RequestContext context) {
        inFlight.add(context);
        host.requests().begin(context);
    }

    @Override
    public void onResponse(RequestContext context) {
        host.requests().responded(context);
        if (closed) {
            host.discard(context);
        } else {
            drain();
        }
    }

    /** The connection was accepted: starts to read. */
    void admit() {
        admitted = true;
    }

    boolean admitted() {
        return admitted;
    }

    /** The time when the client last sent a request or received a response. */
    long lastActiveNanos() {
        if (connection.queuedBytes() != lastQueuedBytes) {
            lastQueuedBytes = connection.queuedBytes();
            lastActiveNanos = host.nanoTime();
        }
        return lastActiveNanos;
    }

    /** The requests of an API that wait for a response, for metrics. */
    int waitingCount(Api api) {
        int waiting = 0;
        for (RequestContext context : inFlight) {
            waiting += context.api() == api && !context.responded() ? 1 : 0;
        }
        return waiting;
    }

    /** Whether the connection waits for the client: for a request, or for the client to read responses. */
    boolean quiet() {
        return inFlight.isEmpty() || sendRefused;
    }

    private void drain() {
        if (draining) {
            return;
        }
        draining = true;
        while (!closed && !sendRefused && !inFlight.isEmpty() && inFlight.peek().responded()) {
            // Removed first: if the response cannot be encoded, the connection is closed, which would find it again.
            RequestContext head = inFlight.poll();
            if (head.response() != null && !host.send(connection, metrics.connections().traffic(), head)) {
                inFlight.addFirst(head);
                sendRefused = true;
            } else {
                lastActiveNanos = host.nanoTime();
                host.requests().sent(head);
                if (head.throttleTimeMs() > 0) {
                    mute(head.throttleTimeMs());
                }
            }
        }
        draining = false;
        holdBackOrGoOn();
    }

    /** Stops reading for a throttle time, which the response contains. */
    private void mute(int timeMs) {
        long untilNanos = host.nanoTime() + Nanos.ofMillis(timeMs);
        if (muted != null) {
            if (untilNanos <= mutedUntilNanos) {
                return;
            }
            muted.stop();
        }
        mutedUntilNanos = untilNanos;
        muted = host.startTimer("muted connection", timeMs, () -> {
            muted = null;
            holdBackOrGoOn();
        });
    }

    /** Pauses or resumes reading. */
    void holdBackOrGoOn() {
        frames.holdReads(sendRefused || inFlight.size() >= host.limits().mostRequestsInFlight() || host.holding()
                || !admitted || muted != null || login != null && login.hasFailed());
    }

    private void ended() {
        closed = true;
        if (muted != null) {
            muted.stop();
        }
        if (login != null) {
            login.close();
        }
        frames.close();
        host.forget(this);
        for (RequestContext waiting = inFlight.poll(); waiting != null; waiting = inFlight.poll()) {
            if (waiting.responded()) {
                host.discard(waiting);
            } else {
                waiting.abandon();
            }
        }
    }

    /** Handles the frames. */
    private final class Requests implements FrameHandler {
        @Override
        public boolean onFrame(DirectBuffer buffer, int offset, int lengthBytes) {
            metrics.connections().traffic().received();
            if (login != null && login.hasFailed()) {
                return true;
            }
            if (login != null && login.expectsBareMessage()) {
                login.onBareMessage(new BufferSlice(buffer, offset, lengthBytes).toByteArray());
                return !closed;
            }
            host.requests().received(lengthBytes);
            boolean continueReading = host.pipeline().serve(ClientConnection.this, buffer, offset, lengthBytes);
            host.requests().handled();
            if (!continueReading && login != null && login.hasExpired(host.nanoTime())) {
                metrics.expired();
            }
            holdBackOrGoOn();
            return continueReading && !closed;
        }

        @Override
        public void onBadSize(FrameSizeException problem) {
            reject(problem.getMessage());
        }
    }
}
