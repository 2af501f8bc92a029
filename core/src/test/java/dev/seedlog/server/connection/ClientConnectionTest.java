package dev.seedlog.server.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.CloseReason;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.admission.ConnectionLimits;
import dev.seedlog.server.admission.ConnectionTimeouts;
import dev.seedlog.server.admission.ListenerLimits;
import dev.seedlog.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientConnectionTest {

    private static final int MAX_IN_FLIGHT = 7;

    private final ConnectionFixture fixture = new ConnectionFixture(new ConnectionLimits(
            ConnectionFixture.LARGEST_REQUEST_BYTES, 3, ListenerLimits.NONE, 2, Map.of(),
            new ConnectionTimeouts(ConnectionFixture.IDLE_MS, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE),
            MAX_IN_FLIGHT));
    private final ConnectionFixture.Client client = fixture.connect("10.0.0.1");

    @Test
    void responsesLeaveInTheOrderOfTheRequests() {
        client.send(ConnectionFixture.ask(1), ConnectionFixture.ask(2), ConnectionFixture.ask(3));
        fixture.asked.get(2).respond(ConnectionFixture.response());
        fixture.asked.get(1).respond(ConnectionFixture.response());
        assertEquals(List.of(), client.responded(), "the responses wait for the first one");
        fixture.asked.get(0).respond(ConnectionFixture.response());
        assertEquals(List.of(1, 2, 3), client.responded());
    }

    @Test
    void aRequestWithoutAResponseLetsTheNextOnesPass() {
        client.send(ConnectionFixture.ask(1), ConnectionFixture.ask(2));
        fixture.asked.get(1).respond(ConnectionFixture.response());
        fixture.asked.get(0).respondNothing();
        assertEquals(List.of(2), client.responded());
    }

    @Test
    void theSendBufferIsLimitedUntilThePeerIsKnownToBeANode() {
        client.send(ConnectionFixture.ask(1));
        assertTrue(client.connection.isSendBufferLimited);
        fixture.asked.get(0).connection().markAsNode();
        assertFalse(client.connection.isSendBufferLimited);
    }

    @Test
    void aRequestGetsAResponseOnce() {
        client.send(ConnectionFixture.ask(1));
        fixture.asked.get(0).respond(ConnectionFixture.response());
        assertThrows(IllegalStateException.class, () -> fixture.asked.get(0).respond(ConnectionFixture.response()));
        assertThrows(IllegalStateException.class, () -> fixture.asked.get(0).disconnect(CloseReason.DONE));
    }

    @Test
    void pausesReadsAtTheLimitOfPendingRequests() {
        for (int i = 0; i < MAX_IN_FLIGHT; i++) {
            assertFalse(client.connection.readsPaused, "after " + i + " requests");
            client.send(ConnectionFixture.ask(i));
        }
        assertTrue(client.connection.readsPaused);
        fixture.asked.get(0).respond(ConnectionFixture.response());
        assertFalse(client.connection.readsPaused);
    }

    @Test
    void aClientBeyondItsQuotaIsMutedOnceItHasItsResponse() {
        client.send(ConnectionFixture.ask(1));
        fixture.asked.get(0).throttledBy(() -> 100);
        assertFalse(client.connection.readsPaused);
        fixture.asked.get(0).respond(ConnectionFixture.response());
        assertEquals(List.of(1), client.responded());
        assertTrue(client.connection.readsPaused);
        fixture.passMillis(99);
        assertTrue(client.connection.readsPaused);
        fixture.passMillis(1);
        assertFalse(client.connection.readsPaused);
    }

    @Test
    void pausesReadsWhileTheClientDoesNotRead() {
        client.send(ConnectionFixture.ask(1), ConnectionFixture.ask(2), ConnectionFixture.ask(3));
        client.connection.rejecting = true;
        fixture.asked.forEach(context -> context.respond(ConnectionFixture.response()));
        assertTrue(client.connection.readsPaused);
        assertEquals(List.of(), client.responded());

        client.connection.rejecting = false;
        client.handler.onWritable();
        assertEquals(List.of(1, 2, 3), client.responded());
        assertFalse(client.connection.readsPaused);
    }

    @Test
    void releasesARegionOnceItsDelayedResponseIsSent() {
        CountedRegion region = new CountedRegion((byte) 42);
        client.send(ConnectionFixture.askFetch(4, 1));
        client.connection.rejecting = true;
        fixture.asked.get(0).respond(ConnectionFixture.respondWith(region));
        assertEquals(1, region.references);

        client.connection.rejecting = false;
        client.handler.onWritable();
        assertEquals(0, region.references);
        byte[] response = client.connection.respond(0);
        assertEquals(42, response[response.length - 1]);
    }

    @Test
    void regionsAreReleasedWhenTheClientDisconnects() {
        CountedRegion queued = new CountedRegion((byte) 1);
        CountedRegion late = new CountedRegion((byte) 2);
        client.send(ConnectionFixture.askFetch(4, 1), ConnectionFixture.askFetch(4, 2));
        fixture.asked.get(1).respond(ConnectionFixture.respondWith(queued));
        client.handler.onClosed(CloseReason.RESET);
        assertEquals(0, queued.references, "a response that waited for another one is released");
        fixture.asked.get(0).respond(ConnectionFixture.respondWith(late));
        assertEquals(0, late.references, "a response after the end of the connection is released");
    }

    @Test
    void notifiesPendingRequestsOfADisconnect() {
        int[] told = new int[1];
        client.send(ConnectionFixture.ask(1), ConnectionFixture.ask(2));
        fixture.asked.forEach(context -> context.whenAbandoned(() -> told[0]++));
        fixture.asked.get(1).respond(ConnectionFixture.response());
        client.handler.onClosed(CloseReason.PEER_CLOSED);
        assertEquals(1, told[0], "only the request without a response is abandoned");
        assertTrue(fixture.asked.get(0).abandoned());
    }

    @Test
    void aResponseThatCannotBeEncodedFailsItsRequestOnly() {
        CountedRegion region = new CountedRegion((byte) 1);
        client.send(ConnectionFixture.askFetch(16, 1), ConnectionFixture.ask(2));
        fixture.asked.get(1).respond(ConnectionFixture.response());
        fixture.asked.get(0).respond(ConnectionFixture.respondWithoutEncoding(region));
        assertNull(client.connection.closedWhy);
        assertEquals(0, region.references);
        assertEquals(List.of(1, 2), client.responded());
    }

    @Test
    void aResponseThatCannotBeEncodedEndsTheConnectionWhereTheVersionHasNoPlaceForTheError() {
        CountedRegion region = new CountedRegion((byte) 1);
        client.send(ConnectionFixture.askFetch(4, 1), ConnectionFixture.askFetch(4, 2));
        ConnectionFixture.Client other = fixture.connect("10.0.0.2");
        CountedRegion behind = new CountedRegion((byte) 2);
        fixture.asked.get(1).respond(ConnectionFixture.respondWith(behind));
        fixture.asked.get(0).respond(ConnectionFixture.responseWithoutEncodingInAnyVersion(region));
        assertEquals(CloseReason.PROTOCOL_ERROR, client.connection.closedWhy);
        assertEquals(0, region.references);
        assertEquals(0, behind.references);

        other.send(ConnectionFixture.ask(5));
        fixture.asked.get(2).respond(ConnectionFixture.response());
        assertEquals(List.of(5), other.responded());
    }

    @Test
    void readsResumeOnlyWithMemoryAndAReadingClient() {
        int largest = 10_000;
        ConnectionFixture roomy = new ConnectionFixture(new ConnectionLimits(largest, 3, 2, ConnectionFixture.IDLE_MS));
        ConnectionFixture.Client reader = roomy.connect("10.0.0.1");
        reader.send(ConnectionFixture.ask(1));
        reader.connection.rejecting = true;
        roomy.asked.get(0).respond(ConnectionFixture.response());
        assertTrue(reader.connection.readsPaused, "the client does not read");
        // Another client has all memory for partial frames, so the frame of this one has to wait.
        ((ClientConnection) roomy.connect("10.0.0.2").handler).openCharge()
                .add(roomy.budget.limitBytes() - 2 * largest);
        reader.send(ByteBuffer.allocate(1_000).putInt(largest).array());

        reader.connection.rejecting = false;
        reader.handler.onWritable();
        assertTrue(reader.connection.readsPaused, "its frame still waits for memory");
        assertNull(reader.connection.closedWhy);
    }

    @Test
    void anIdleConnectionIsClosedAtTheEndOfItsInput() {
        assertFalse(client.handler.onInputEnded());
    }

    @Test
    void aHalfClosedConnectionIsClosedOnceItsResponsesAreSent() {
        client.send(ConnectionFixture.ask(1), ConnectionFixture.ask(2));
        assertTrue(client.handler.onInputEnded());
        fixture.passMillis(10);
        client.connection.queuedBytes = 100;
        fixture.asked.forEach(context -> context.respond(ConnectionFixture.response()));
        fixture.passMillis(10);
        assertEquals(List.of(1, 2), client.responded());
        assertNull(client.connection.closedWhy);

        client.connection.queuedBytes = 0;
        fixture.passMillis(20);
        assertTrue(client.connection.closedAfterSends);
        assertEquals(0, fixture.host.connectionCount());
    }

    @Test
    void aHalfClosedConnectionAbandonsItsRequestsWithinFiveSeconds() {
        client.send(ConnectionFixture.ask(1));
        client.handler.onInputEnded();
        for (int i = 0; i < 49; i++) {
            fixture.passMillis(100);
        }
        assertEquals(CloseReason.PEER_CLOSED, client.connection.closedWhy);
        assertTrue(fixture.asked.get(0).abandoned());
        assertEquals(0, fixture.budget.usedBytes());
    }

    @Test
    void theEndOfTheInputEndsCurrentAndLaterWaits() {
        client.send(ConnectionFixture.askFetch(4, 1), ConnectionFixture.askFetch(4, 2));
        RequestContext waiting = fixture.asked.get(0);
        RequestContext reading = fixture.asked.get(1);
        waiting.whenInputEnds(() -> waiting.respond(FetchResponse.builder().build()));
        client.handler.onInputEnded();
        assertEquals(List.of(1), client.responded());
        reading.whenInputEnds(() -> reading.respond(FetchResponse.builder().build()));
        assertEquals(List.of(1, 2), client.responded());
    }
}
