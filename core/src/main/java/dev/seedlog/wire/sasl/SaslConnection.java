package dev.seedlog.wire.sasl;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.wire.connect.PendingSends;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An outgoing connection that authenticates with SASL before it sends the caller's messages. It does not
 * re-authenticate: if the server limits the session lifetime (KIP-368), the server closes the expired connection and
 * the caller opens a new connection.
 */
final class SaslConnection implements Connection {

    private static final long AUTHENTICATION_TIMEOUT_NANOS = Nanos.ofSeconds(10);

    private final Connection connection;
    private final ConnectionHandler owner;
    private final Consumer<String> failures;
    private final SaslClientExchange requests;
    private final Timer timeout;
    private final Timer computation;
    private final PendingSends waiting = new PendingSends();
    private final Outbound outbound = new Outbound();
    private boolean authenticated;
    private boolean closed;

    /**
     * Opens the connection.
     *
     * @param failures logs an authentication failure, which may recur on every retry
     */
    SaslConnection(ShardEnv env, SaslCredentials credentials, HostPort to, ConnectionHandler owner,
            Consumer<String> failures) {
        this.owner = owner;
        this.failures = failures;
        Handler handler = new Handler();
        this.requests = new SaslClientExchange(credentials, to.host(), handler);
        this.timeout = env.timers().create("login", () -> fail("no response", CloseReason.IDLE));
        this.computation = env.timers().create("salted password", this::advance);
        this.connection = env.network().connect(to, handler);
    }

    @Override
    public long id() {
        return connection.id();
    }

    @Override
    public HostPort remote() {
        return connection.remote();
    }

    @Override
    public HostPort local() {
        return connection.local();
    }

    @Override
    public boolean trySend(Outbound message) {
        if (authenticated || closed) {
            return connection.trySend(message);
        }
        return waiting.tryAdd(message);
    }

    @Override
    public long queuedBytes() {
        return waiting.sizeBytes() + connection.queuedBytes();
    }

    @Override
    public void pauseReads() {
        connection.pauseReads();
    }

    @Override
    public void resumeReads() {
        connection.resumeReads();
    }

    @Override
    public void receiveInto(MutableDirectBuffer target, int offset, int length) {
        connection.receiveInto(target, offset, length);
    }

    @Override
    public void closeAfterSends(CloseReason why) {
        end();
        connection.closeAfterSends(why);
    }

    @Override
    public void close(CloseReason why) {
        end();
        connection.close(why);
    }

    private void end() {
        closed = true;
        timeout.stop();
        computation.stop();
        requests.close();
        waiting.clear();
    }

    private void fail(String why, CloseReason reason) {
        failures.accept("Authentication to " + connection.remote() + " failed: " + why);
        close(reason);
        owner.onClosed(reason);
    }

    /** Sends the next authentication message once it has been computed. */
    private void advance() {
        if (!requests.compute()) {
            if (requests.pauseNanos() == SaslClient.UNTIL_NOTIFIED) {
                // Plugin calls have their own timeout, whose error names the cause.
                timeout.stop();
            } else {
                computation.startIn(requests.pauseNanos());
            }
            return;
        }
        byte[] next = requests.next();
        if (next == null) {
            authenticated();
        } else {
            outbound.clear().add(new UnsafeBuffer(next), 0, next.length);
            sendOutbound();
        }
    }

    private void authenticated() {
        authenticated = true;
        timeout.stop();
        if (!waiting.trySendTo(connection)) {
            fail("the send buffer is full", CloseReason.OVER_LIMIT);
            return;
        }
        owner.onConnected();
        if (waiting.hasRejected() && !closed) {
            owner.onWritable();
        }
    }

    private void sendOutbound() {
        boolean taken = connection.trySend(outbound);
        outbound.clear();
        if (!taken) {
            fail("the send buffer is full", CloseReason.OVER_LIMIT);
        }
    }

    /** The callbacks of the connection and the SASL client. */
    private final class Handler implements ConnectionHandler, SaslClient.Progress {
        @Override
        public void onReady() {
            timeout.startIn(AUTHENTICATION_TIMEOUT_NANOS);
            advance();
        }

        @Override
        public void onFailed(String reason) {
            owner.onRejected(reason);
            fail(reason, CloseReason.AUTHENTICATION_FAILED);
        }

        @Override
        public void onConnected() {
            onReady();
        }

        @Override
        public void onBytes(DirectBuffer buffer, int offset, int length) {
            if (authenticated) {
                owner.onBytes(buffer, offset, length);
                return;
            }
            try {
                if (requests.onBytes(buffer, offset, length)) {
                    advance();
                }
            } catch (SaslException e) {
                onFailed(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public void onWritable() {
            if (authenticated) {
                owner.onWritable();
            }
        }

        @Override
        public void onRejected(String reason) {
            owner.onRejected(reason);
        }

        @Override
        public void onClosed(CloseReason why) {
            end();
            owner.onClosed(why);
        }
    }
}
