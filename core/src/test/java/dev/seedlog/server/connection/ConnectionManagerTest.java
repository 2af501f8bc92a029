package dev.seedlog.server.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.CloseReason;
import dev.seedlog.server.admission.ConnectionLimits;
import dev.seedlog.server.admission.ConnectionTimeouts;
import dev.seedlog.server.admission.ListenerLimits;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectionManagerTest {

    /** The idle timeout plus the interval of its checks. */
    private static final long SURELY_IDLE_MS = ConnectionFixture.IDLE_MS + ConnectionFixture.IDLE_MS / 4 + 1;

    private final ConnectionFixture fixture = new ConnectionFixture();

    @Test
    void earlyClientsWaitUntilTheNodeServes() {
        fixture.host.hold();
        ConnectionFixture.Client early = fixture.connect("10.0.0.1");
        assertTrue(early.connection.readsPaused, "requests are not read yet");
        fixture.host.serve();
        assertFalse(early.connection.readsPaused);
        assertFalse(fixture.connect("10.0.0.2").connection.readsPaused);
    }

    @Test
    void limitsConnectionsPerAddress() {
        ConnectionFixture.Client first = fixture.connect("10.0.0.1");
        fixture.connect("10.0.0.1");
        assertNull(fixture.tryConnect("10.0.0.1").handler);
        first.handler.onClosed(CloseReason.PEER_CLOSED);
        assertNotNull(fixture.tryConnect("10.0.0.1").handler);
    }

    @Test
    void limitsAllConnections() {
        fixture.connect("10.0.0.1").send(ConnectionFixture.ask(1));
        fixture.connect("10.0.0.2").send(ConnectionFixture.ask(1));
        ConnectionFixture.Client third = fixture.connect("10.0.0.3");
        third.send(ConnectionFixture.ask(1));
        assertNull(fixture.tryConnect("10.0.0.4").handler);
        third.send(ByteBuffer.allocate(4).putInt(-1).array());
        assertNotNull(fixture.tryConnect("10.0.0.4").handler, "an invalid connection is closed and no longer counts");
        assertEquals(3, fixture.host.connectionCount());
    }

    @Test
    void aStrangerOfTheAddressWithTheMostGivesWay() {
        ConnectionFixture.Client slow = fixture.connect("10.0.0.2");
        ConnectionFixture.Client idle = fixture.connect("10.0.0.1");
        fixture.connect("10.0.0.1");
        fixture.connect("10.0.0.3");
        assertEquals(CloseReason.OVER_LIMIT, idle.connection.closedWhy);
        assertNull(slow.connection.closedWhy);
        assertEquals(3, fixture.host.connectionCount());
    }

    @Test
    void aBrokerAboveTheLimitReplacesTheLeastRecentlyUsedClient() {
        ConnectionFixture full = new ConnectionFixture(new ConnectionLimits(1_000, 3,
                new ListenerLimits(Map.of("BROKERS", 2), "BROKERS"), 9, Map.of(),
                new ConnectionTimeouts(-1, 1_000, 1_000, 1_000), 9));
        ConnectionFixture.Client busy = full.connect("10.0.0.1");
        ConnectionFixture.Client silent = full.connect("10.0.0.2");
        ConnectionFixture.Client last = full.connect("10.0.0.3");
        full.passMillis(1);
        busy.send(ConnectionFixture.ask(1));
        last.send(ConnectionFixture.ask(1));
        full.host.listen("BROKERS", new HostPort("here", 9_192), false);
        ConnectionFixture.Client broker = full.connect("10.0.0.4");
        assertEquals(CloseReason.OVER_LIMIT, silent.connection.closedWhy);
        assertNull(busy.connection.closedWhy);
        broker.send(ConnectionFixture.ask(1));
        ConnectionFixture.Client second = full.connect("10.0.0.5");
        assertNull(busy.connection.closedWhy, "a stranger replaces no user");
        second.send(ConnectionFixture.ask(1));
        assertEquals(CloseReason.OVER_LIMIT, busy.connection.closedWhy);
        assertNull(broker.connection.closedWhy);
        assertNull(full.tryConnect("10.0.0.6").handler, "the limit of the listener itself");
        assertNull(last.connection.closedWhy);
    }

    @Test
    void onlyIdleConnectionsAreClosed() {
        ConnectionFixture.Client silent = fixture.connect("10.0.0.1");
        ConnectionFixture.Client busy = fixture.connect("10.0.0.2");
        for (int i = 0; i < 10; i++) {
            fixture.passMillis(ConnectionFixture.IDLE_MS / 5);
            busy.send(ConnectionFixture.ask(i));
            fixture.asked.get(i).respond(ConnectionFixture.response());
        }
        assertEquals(CloseReason.IDLE, silent.connection.closedWhy);
        assertNull(busy.connection.closedWhy);
        assertEquals(1, fixture.host.connectionCount());
    }

    @Test
    void aClientThatWaitsForItsResponseIsNotIdle() {
        ConnectionFixture.Client client = fixture.connect("10.0.0.1");
        client.send(ConnectionFixture.ask(1));
        passIdleTime();
        assertNull(client.connection.closedWhy);
        fixture.asked.get(0).respond(ConnectionFixture.response());
        passIdleTime();
        assertEquals(CloseReason.IDLE, client.connection.closedWhy);
    }

    @Test
    void aClientThatDoesNotReadItsResponsesIsClosed() {
        ConnectionFixture.Client client = fixture.connect("10.0.0.1");
        client.connection.rejecting = true;
        CountedRegion region = new CountedRegion((byte) 1);
        client.send(ConnectionFixture.askFetch(4, 1));
        fixture.asked.get(0).respond(ConnectionFixture.respondWith(region));
        for (int left = 9; left > 0; left--) {
            client.connection.queuedBytes = left;
            fixture.passMillis(ConnectionFixture.IDLE_MS / 2);
        }
        assertNull(client.connection.closedWhy, "a client that reads slowly is not idle");
        passIdleTime();
        assertEquals(CloseReason.IDLE, client.connection.closedWhy);
        assertEquals(0, region.references);
    }

    @Test
    void anIncompleteRequestDoesNotPreventTheIdleTimeout() {
        ConnectionFixture.Client client = fixture.connect("10.0.0.1");
        client.send(new byte[] {0, 0});
        passIdleTime();
        assertEquals(CloseReason.IDLE, client.connection.closedWhy);
    }

    @Test
    void aNegativeLimitKeepsIdleConnections() {
        ConnectionFixture patient = new ConnectionFixture(new ConnectionLimits(1_000, 3, 3, -1));
        ConnectionFixture.Client client = patient.connect("10.0.0.1");
        patient.passMillis(1_000_000_000);
        assertNull(client.connection.closedWhy);
    }

    @Test
    void closingSendsReadyResponsesAndAcceptsNoConnections() {
        ConnectionFixture.Client client = fixture.connect("10.0.0.1");
        client.send(ConnectionFixture.ask(1), ConnectionFixture.ask(2));
        fixture.asked.get(0).respond(ConnectionFixture.response());
        fixture.host.close();
        assertEquals(List.of(1), client.responded());
        assertTrue(client.connection.closedAfterSends);
        assertTrue(fixture.asked.get(1).abandoned());
        assertFalse(fixture.listening());
        assertEquals(0, fixture.host.connectionCount());
        fixture.asked.get(1).respond(ConnectionFixture.response());
        assertEquals(List.of(1), client.responded());
    }

    private void passIdleTime() {
        for (int i = 0; i < 5; i++) {
            fixture.passMillis(SURELY_IDLE_MS / 5 + 1);
        }
    }
}
