package dev.seedlog.server.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.Listener;
import dev.seedlog.env.Network;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.server.quota.QuotaWindows;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ConnectionRatesTest {

    private static final ConnectionLimits MANY = new ConnectionLimits(1_000, 1_000_000, 1_000_000, -1);

    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final SlowNames network = new SlowNames();
    private final ConnectionRates rates = new ConnectionRates(
            new ShardEnv(clock, timers, null, network, null, null, null, null), new QuotaWindows(2, Nanos.ofSeconds(1)),
            new ConnectionCounts(null, MANY, Integer.MAX_VALUE), ConnectionRates.BROKER_DELAY_NANOS);
    private int taken;
    private int rejected;

    private void ask() {
        count(rates.ask("PLAINTEXT", "10.0.0.1", this::count));
    }

    private void count(ConnectionAdmission.Decision decision) {
        taken += decision == ConnectionAdmission.Decision.TAKEN ? 1 : 0;
        rejected += decision.isRejection() ? 1 : 0;
    }

    /** Otherwise the connections of clients that have given up would delay all others for hours. */
    @Test
    void noConnectionWaitsForMoreThanTenSeconds() {
        rates.limits(MANY, new ConnectionRateLimits(10, Map.of(), null, Map.of(), ConnectionRateLimits.UNLIMITED));
        for (int i = 0; i < 10_000; i++) {
            ask();
        }
        assertEquals(10, taken);
        clock.advanceMillis(1_000);
        timers.expire();
        assertEquals(10_000 - 110, rejected);
        clock.advanceMillis(9_000);
        timers.expire();
        assertEquals(110, taken);
        clock.advanceMillis(1_000);
        ask();
        assertEquals(111, taken, "at once");
    }

    @Test
    void theRateOfAHostNameAppliesWhenTheNameIsResolved() {
        rates.limits(MANY, ofHost("old", 1));
        Consumer<List<String>> old = network.asked;
        rates.limits(MANY, ofHost("new", 3));
        ask();
        ask();
        assertEquals(2, taken);
        old.accept(List.of("10.0.0.1"));
        network.asked.accept(List.of("10.0.0.1", "10.0.0.2"));
        for (int i = 0; i < 10; i++) {
            ask();
        }
        assertEquals(2 + 4, taken, "the connections of one second, and one more");
    }

    @Test
    void otherQuotasDoNotResolveNamesAgain() {
        rates.limits(MANY, ofHost("client", 1));
        network.asked.accept(List.of("10.0.0.1"));
        network.asked = null;
        rates.limits(MANY, ofHost("client", 1));
        assertNull(network.asked);
        ask();
        ask();
        ask();
        assertEquals(2, taken, "the connections of one second, and one more");
    }

    @Test
    void theAddressesOfAHostStayInUseUntilNewOnesAreKnown() {
        rates.limits(MANY, ofHost("client", 1));
        network.asked.accept(List.of("10.0.0.1"));
        rates.limits(MANY, ofHost("client", 3));
        for (int i = 0; i < 10; i++) {
            ask();
        }
        assertEquals(4, taken, "the connections of one second, and one more");
        network.asked.accept(List.of());
        ask();
        assertEquals(4, taken, "the name cannot be resolved");
        network.asked.accept(List.of("10.0.0.2"));
        ask();
        assertEquals(5, taken);
    }

    private static ConnectionRateLimits ofHost(String host, double rate) {
        return new ConnectionRateLimits(ConnectionRateLimits.UNLIMITED, Map.of(), null, Map.of(host, rate),
                ConnectionRateLimits.UNLIMITED);
    }

    /** A network whose DNS responds when the test says so. */
    private static final class SlowNames implements Network {
        private Consumer<List<String>> asked;

        @Override
        public void findAddresses(String host, Consumer<List<String>> found) {
            asked = found;
        }

        @Override
        public Listener listen(HostPort at, Acceptor acceptor) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Connection connect(HostPort to, ConnectionHandler handler) {
            throw new UnsupportedOperationException();
        }
    }
}
