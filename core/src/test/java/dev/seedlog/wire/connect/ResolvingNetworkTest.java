package dev.seedlog.wire.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Outbound;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.env.Acceptor;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Listener;
import dev.seedlog.env.Network;
import dev.seedlog.env.Probes;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.wire.frame.FakePeer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResolvingNetworkTest implements Network, ConnectionHandler {
    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final List<Consumer<List<String>>> lookups = new ArrayList<>();
    private final Map<String, FakePeer> attempts = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<CloseReason> failures = new ArrayList<>();
    private final Network network = new ResolvingNetwork(
            new ShardEnv(clock, timers, new SeededRandom(1), this, null, null, Faults.NONE, Probes.NONE),
            Config.of(List.of(new ConfigEntry("socket.connection.setup.timeout.ms", "7000", "test"))), warnings::add);

    @Test
    void timesOutAndLogsTheReason() {
        open();
        resolve("a", "b");
        attempts.get("a").end(CloseReason.REFUSED);
        advance(6_900);
        assertEquals(List.of(), failures);
        advance(200);
        assertEquals(List.of(CloseReason.UNREACHABLE), failures);
        assertEquals(List.of("Failed to connect to peer:9092: DNS did not respond; a refused the connection; b did not"
                + " respond. Check that the node is running, and check DNS and firewalls."), warnings);
    }

    @Test
    void aSlowAddressCanStillWinAndIsTriedFirstNextTime() {
        open().trySend(new Outbound().add(new UnsafeBuffer(new byte[1]), 0, 1));
        resolve("a", "b", "c");
        advance(5_000);
        attempts.get("b").accept();
        assertEquals(List.of(0, 1, 0), attempts.values().stream().map(FakePeer::sent).toList());
        assertEquals(Arrays.asList(CloseReason.DONE, null, CloseReason.DONE),
                attempts.values().stream().map(FakePeer::closedWhy).toList());
        open();
        resolve("a", "b", "c");
        assertEquals(Set.of("b"), attempts.keySet());
    }

    @Test
    void retriesShareAHangingLookupAndUseTheLastKnownAddress() {
        network.findAddresses("peer", found -> {});
        resolve("a");
        for (int retry = 0; retry < 10; retry++) {
            open();
            advance(300);
            attempts.get("a").end(CloseReason.REFUSED);
        }
        assertEquals(Collections.nCopies(10, CloseReason.REFUSED), failures);
        assertEquals(1, lookups.size());
    }

    @Test
    void aClosedConnectionIgnoresALateLookup() {
        open().close(CloseReason.DONE);
        resolve("a");
        advance(10_000);
        assertEquals(Map.of(), attempts);
        assertEquals(List.of(), failures);
    }

    @ParameterizedTest
    @CsvSource({"a,", "b,RESET"})
    void aConnectionToTheLastKnownAddressEndsUnlessDnsConfirmsIt(String resolved, CloseReason expected) {
        network.findAddresses("peer", found -> {});
        resolve("a");
        open();
        advance(300);
        attempts.get("a").accept();

        resolve(resolved);
        advance(50);

        assertEquals(expected, attempts.get("a").closedWhy());
        assertEquals(Stream.ofNullable(expected).toList(), failures);
    }

    @Test
    void anAddressThatLedToTheWrongNodeIsTriedLast() {
        Connection connection = open();
        resolve("a", "b");
        attempts.get("a").accept();
        connection.close(CloseReason.WRONG_NODE);
        open();
        resolve("a", "b");
        assertEquals(Set.of("b"), attempts.keySet());
    }

    private Connection open() {
        attempts.clear();
        return network.connect(new HostPort("peer", 9_092), this);
    }

    private void resolve(String... addresses) {
        lookups.remove(0).accept(List.of(addresses));
    }

    private void advance(int ms) {
        for (int elapsed = 0; elapsed < ms; elapsed += 50) {
            clock.advanceMillis(50);
            timers.expire();
        }
    }

    @Override
    public void findAddresses(String host, Consumer<List<String>> found) {
        lookups.add(found);
    }

    @Override
    public Connection connectResolved(HostPort to, String address, String tls, ConnectionHandler handler) {
        return attempts.computeIfAbsent(address, key -> new FakePeer()).connect(to, handler);
    }

    @Override
    public Connection connect(HostPort to, ConnectionHandler handler) {
        throw new AssertionError("connected without an address");
    }

    @Override
    public Listener listen(HostPort at, Acceptor acceptor) {
        throw new AssertionError("unexpected listener");
    }

    @Override
    public void onBytes(DirectBuffer buffer, int offset, int length) {
        throw new AssertionError("unexpected bytes");
    }

    @Override
    public void onClosed(CloseReason why) {
        failures.add(why);
    }
}
