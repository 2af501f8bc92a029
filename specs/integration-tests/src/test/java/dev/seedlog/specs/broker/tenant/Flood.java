package dev.seedlog.specs.broker.tenant;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Timer;
import dev.seedlog.specs.broker.tenant.Overload.Condition;
import dev.seedlog.wire.sasl.SaslNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The client of an {@link Overload}. Sends copies of one request frame without waiting for the responses. */
final class Flood implements ShardProgram {
    static final String HOST = "flood";

    private static final long TICK_NANOS = Nanos.ofMillis(50);
    private static final int FEW_CONNECTIONS = 8;
    private static final int MANY_CONNECTIONS = 100;
    /** The number of ticks over which slow or disconnecting clients spread their requests. */
    private static final int TICKS = 20;

    private final ShardEnv env;
    private final Overload overload;
    private final HostPort broker;
    private final UnsafeBuffer frame;
    private final Runnable onEvicted;
    private final BooleanSupplier isVictimWaiting;
    private final List<Sender> senders = new ArrayList<>();
    private final Timer timer;
    private final int connections;
    private final int requestsPerConnection;
    private int remainingRequests;

    /**
     * @param onEvicted runs whenever the broker closes a connection
     * @param isVictimWaiting while this is true, a connection that has sent all of its requests starts over
     */
    Flood(ShardEnv env, Overload overload, HostPort broker, byte[] frame, Runnable onEvicted,
            BooleanSupplier isVictimWaiting) {
        this.isVictimWaiting = isVictimWaiting;
        String user = overload.user().saslName;
        this.env = user == null ? env : SaslNetwork.of(env, TenantCluster.credentials(user));
        this.overload = overload;
        this.broker = broker;
        this.frame = new UnsafeBuffer(frame);
        this.onEvicted = onEvicted;
        timer = env.timers().create("flood", this::tick);
        connections = overload.has(Condition.MANY_CONNECTIONS) ? MANY_CONNECTIONS : FEW_CONNECTIONS;
        remainingRequests = overload.request().copies();
        requestsPerConnection =
                Math.max(1, remainingRequests / connections / (overload.has(Condition.DISCONNECTING) ? TICKS : 1));
    }

    @Override
    public void start() {
        tick();
    }

    private void tick() {
        int wanted = overload.has(Condition.DISCONNECTING) ? senders.size() + connections : connections;
        while (senders.size() < wanted && remainingRequests >= requestsPerConnection) {
            remainingRequests -= requestsPerConnection;
            senders.add(new Sender());
        }
        List.copyOf(senders).forEach(Sender::send);
        timer.startIn(TICK_NANOS);
    }

    @Override
    public void onMail(int fromShard, ShardMessage message) {
    }

    @Override
    public void endTurn() {
    }

    @Override
    public void stop() {
    }

    /** One connection. */
    private final class Sender implements ConnectionHandler {
        private final Connection connection = env.network().connect(broker, this);
        private final int totalBytes = requestsPerConnection * frame.capacity();
        private int sentBytes;
        private boolean isConnected;

        @Override
        public void onConnected() {
            isConnected = true;
            if (overload.has(Condition.NEVER_READING)) {
                connection.pauseReads();
            }
            send();
        }

        void send() {
            if (sentBytes == totalBytes && isVictimWaiting.getAsBoolean()) {
                sentBytes = 0;
            }
            int end = overload.has(Condition.SLOW_SENDERS) ? Math.min(totalBytes, sentBytes + totalBytes / TICKS + 1)
                    : totalBytes;
            while (isConnected && sentBytes < end) {
                int offset = sentBytes % frame.capacity();
                int length = Math.min(frame.capacity() - offset, end - sentBytes);
                if (!connection.trySend(new Outbound().add(frame, offset, length))) {
                    return;
                }
                sentBytes += length;
            }
            if (sentBytes == totalBytes && overload.has(Condition.DISCONNECTING)) {
                connection.closeAfterSends(CloseReason.DONE);
                senders.remove(this);
            }
        }

        @Override
        public void onBytes(DirectBuffer buffer, int offset, int length) {
        }

        @Override
        public void onClosed(CloseReason why) {
            senders.remove(this);
            onEvicted.run();
        }
    }
}
