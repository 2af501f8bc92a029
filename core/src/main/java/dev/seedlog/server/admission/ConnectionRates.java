package dev.seedlog.server.admission;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TokenBucket;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Network;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.machine.Decision;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.server.quota.QuotaWindows;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Limits the rate at which the node accepts client connections (KIP-612). A connection that exceeds the node-wide or
 * per-listener rate is accepted after a delay. A connection is rejected if it exceeds the rate for its IP address, or
 * if too many connections are already waiting. The rejection is also delayed, so that the client does not reconnect
 * immediately.
 */
public final class ConnectionRates implements ConnectionAdmission {

    /** The longest delay on a broker listener, which is the default connection setup timeout of Kafka's clients. */
    public static final long BROKER_DELAY_NANOS = Nanos.ofSeconds(10);
    /** The longest delay on a controller listener. By default, Raft requests and heartbeats time out after 2 s. */
    public static final long CONTROLLER_DELAY_NANOS = Nanos.ofSeconds(1);

    private final long longestDelayNanos;
    private final Clock clock;
    private final Timers timers;
    private final Network network;
    private final QuotaWindows windows;
    private final ConnectionCounts counts;
    private final Map<String, TokenBucket> byListener = new LinkedHashMap<>();
    private final Map<String, TokenBucket> byAddress = new LinkedHashMap<>();
    private final Map<String, String> hostByAddress = new LinkedHashMap<>();
    private final TokenBucket ofNode;
    private final Timer expiry;
    private ConnectionRateLimits limits = ConnectionRateLimits.NONE;

    /**
     * Starts without limits.
     *
     * @param counts limits the number of connections
     * @param longestDelayNanos the longest that a connection waits. A client that waited longer would time out and
     *     reconnect, and its abandoned connections would pile up and delay all other clients
     */
    public ConnectionRates(ShardEnv env, QuotaWindows windows, ConnectionCounts counts, long longestDelayNanos) {
        this.longestDelayNanos = longestDelayNanos;
        this.clock = env.clock();
        this.timers = env.timers();
        this.network = env.network();
        this.windows = windows;
        this.counts = counts;
        this.ofNode = newBucket();
        this.expiry = timers.create("idle addresses", this::removeIdle);
    }

    /**
     * Changes the limits for new connections. The rate of a host name applies when the name is resolved. Names are
     * resolved again when the rate of any host changes.
     */
    public void limits(ConnectionLimits numbers, ConnectionRateLimits rates) {
        counts.limits(numbers);
        boolean sameHosts = rates.byHost().equals(limits.byHost());
        limits = rates;
        if (!sameHosts) {
            hostByAddress.values().retainAll(rates.byHost().keySet());
            rates.byHost().keySet().forEach(host -> network.findAddresses(host, found -> resolved(host, found)));
        }
    }

    /** The earlier addresses of a host stay in use if its name cannot be resolved again. */
    private void resolved(String host, List<String> addresses) {
        if (!addresses.isEmpty() && limits.byHost().containsKey(host)) {
            hostByAddress.values().removeIf(host::equals);
            addresses.forEach(address -> hostByAddress.put(address, host));
        }
    }

    @Override
    public Decision ask(String listener, String address, Consumer<Decision> later) {
        Decision counted = counts.admit(listener, address);
        if (counted.isRejection() || limits == ConnectionRateLimits.NONE) {
            return counted;
        }
        long rejectedNanos = waitOfAddress(address);
        if (rejectedNanos > 0) {
            return rejectIn(rejectedNanos, listener, address, later);
        }
        long delayNanos = waitOfListener(listener);
        if (delayNanos <= longestDelayNanos && !limits.isProtected(listener)) {
            // max.connection.creation.rate delays the connection.
            delayNanos = Math.max(delayNanos, waitOf(ofNode, limits.ofNode()));
        }
        if (delayNanos == 0) {
            return counted;
        }
        if (delayNanos > longestDelayNanos) {
            return rejectIn(delayNanos, listener, address, later);
        }
        decideIn(delayNanos, counted, later);
        return Decision.LATER;
    }

    private Decision rejectIn(long nanos, String listener, String address, Consumer<Decision> later) {
        counts.left(listener, address);
        if (!counts.keepRejected()) {
            return Decision.REJECTED;
        }
        decideIn(Math.min(nanos, windows.lengthNanos()), Decision.REJECTED, decision -> {
            counts.rejectedClosed();
            later.accept(decision);
        });
        return Decision.LATER;
    }

    @Override
    public void left(String listener, String address) {
        counts.left(listener, address);
    }

    /** Reports the descriptors of the connections. */
    public void report(MetricReport report) {
        counts.report(report, "broker-connections");
    }

    /** Rejected connections do not count. */
    private long waitOfAddress(String address) {
        String host = hostByAddress.get(address);
        double rate = host == null ? limits.defaultOfAddresses() : requireNonNull(limits.byHost().get(host));
        if (rate == ConnectionRateLimits.UNLIMITED) {
            return 0;
        }
        long now = clock.nanoTime();
        TokenBucket bucket = byAddress.computeIfAbsent(address, first -> newBucket());
        bucket.limit(now, rate);
        long owedNanos = bucket.nanosOwed(now);
        if (owedNanos == 0) {
            bucket.take(now, 1);
        }
        if (!expiry.armed()) {
            expiry.startIn(windows.savingNanos());
        }
        return owedNanos;
    }

    private long waitOfListener(String listener) {
        double rate = limits.ofListener(listener);
        return rate == ConnectionRateLimits.UNLIMITED ? 0
                : waitOf(byListener.computeIfAbsent(listener, first -> newBucket()), rate);
    }

    /** Connections that would have to wait for too long do not count. */
    private long waitOf(TokenBucket bucket, double rate) {
        if (rate == ConnectionRateLimits.UNLIMITED) {
            return 0;
        }
        long now = clock.nanoTime();
        bucket.limit(now, rate);
        long delayNanos = bucket.nanosOwedAfter(now, 1);
        if (delayNanos <= longestDelayNanos) {
            bucket.take(now, 1);
        }
        return delayNanos;
    }

    private void decideIn(long nanos, Decision decision, Consumer<Decision> later) {
        timers.create("connection rate", () -> later.accept(decision)).startIn(nanos);
    }

    private TokenBucket newBucket() {
        return new TokenBucket(windows.savingNanos(), clock.nanoTime());
    }

    private void removeIdle() {
        long now = clock.nanoTime();
        byAddress.values().removeIf(bucket -> bucket.isFull(now));
        if (!byAddress.isEmpty()) {
            expiry.startIn(windows.savingNanos());
        }
    }
}
