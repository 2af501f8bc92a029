package dev.seedlog.node.liveness;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Invariant;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;

/**
 * Lets a controller detect that a broker process has died, by keeping an idle connection open to the broker's listener.
 * When a process is killed, its connections close and new connection attempts are refused. The broker is presumed dead
 * only when both have been observed ({@link WatchState}).
 */
final class BrokerWatch {

    /** The delay between the first refused connection attempt and the second attempt, which confirms it. */
    private static final long SECOND_LOOK_NANOS = Nanos.ofMillis(100);
    private static final long LONGEST_LOOK_NANOS = Nanos.ofSeconds(1);
    private static final long FIRST_RETRY_NANOS = Nanos.ofMillis(100);
    private static final long LAST_RETRY_NANOS = Nanos.ofSeconds(5);
    /** If a connection closes sooner than this, reconnect with a backoff, in case the peer closes every connection. */
    private static final long BRIEF_NANOS = Nanos.ofSeconds(1);

    private final ShardEnv env;
    private final HostPort address;
    private final LongConsumer onGone;
    private final Timer timer;
    private WatchState state = WatchState.UNREACHED;
    private Connection connection;
    private long retryNanos = FIRST_RETRY_NANOS;
    private long nextLookNanos = SECOND_LOOK_NANOS;
    private long connectedAtNanos;
    private long endedAtNanos;
    private boolean stopped;

    /**
     * Starts connecting immediately.
     *
     * @param onGone called on the second and every later refused attempt, with the time at which the original
     *     connection closed
     */
    BrokerWatch(ShardEnv env, HostPort address, LongConsumer onGone) {
        this.env = env;
        this.address = address;
        this.onGone = onGone;
        this.timer = env.timers().create("broker watch", this::connect);
        connect();
    }

    /** The current state. */
    WatchState state() {
        return state;
    }

    /** Reconnects immediately if the broker is presumed dead, to check whether that is still the case. */
    void lookAgain() {
        nextLookNanos = SECOND_LOOK_NANOS;
        if (state == WatchState.GONE && timer.armed()) {
            timer.startIn(0);
        }
    }

    /** Closes the connection and stops reconnecting. */
    void stop() {
        stopped = true;
        timer.stop();
        connection.close(CloseReason.DONE);
    }

    private void connect() {
        connection = env.network().connect(address, new Attempt());
    }

    private void onConnected() {
        become(WatchState.WATCHING);
        connectedAtNanos = env.clock().nanoTime();
    }

    private void onClosed(CloseReason why) {
        long now = env.clock().nanoTime();
        boolean refused = why == CloseReason.REFUSED;
        if (state == WatchState.WATCHING && (why == CloseReason.RESET || why == CloseReason.PEER_CLOSED)) {
            become(WatchState.ENDED);
            endedAtNanos = now;
            boolean brief = now - connectedAtNanos < BRIEF_NANOS;
            retryNanos = brief ? Math.min(2 * retryNanos, LAST_RETRY_NANOS) : FIRST_RETRY_NANOS;
            timer.startIn(brief ? retryNanos / 2 : 0);
        } else if (state == WatchState.ENDED && refused) {
            become(WatchState.REFUSED);
            nextLookNanos = SECOND_LOOK_NANOS;
            timer.startIn(nextLookNanos);
        } else if (refused && (state == WatchState.REFUSED || state == WatchState.GONE)) {
            become(WatchState.GONE);
            timer.startIn(nextLookNanos);
            nextLookNanos = Math.min(2 * nextLookNanos, LONGEST_LOOK_NANOS);
            onGone.accept(endedAtNanos);
        } else {
            become(WatchState.UNREACHED);
            timer.startIn(retryNanos);
            retryNanos = Math.min(2 * retryNanos, LAST_RETRY_NANOS);
        }
    }

    private void become(WatchState next) {
        Invariant.check(state.canBecome(next), "broker-watch-state", state + " cannot become " + next);
        state = next;
    }

    /** A connection or an attempt to open one. */
    private final class Attempt implements ConnectionHandler {
        @Override
        public void onConnected() {
            if (!stopped) {
                BrokerWatch.this.onConnected();
            }
        }

        @Override
        public void onBytes(DirectBuffer buffer, int offset, int length) {
            // The content is irrelevant; the process is alive.
        }

        @Override
        public void onClosed(CloseReason why) {
            if (!stopped) {
                BrokerWatch.this.onClosed(why);
            }
        }
    }
}
