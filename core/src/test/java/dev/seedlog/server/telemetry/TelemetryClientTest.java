package dev.seedlog.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.request.RequestOrigin;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.PushTelemetryRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class TelemetryClientTest {

    private static final int ID = 5;
    private static final int INTERVAL_MS = 1_000;
    private static final long START_MS = -50;

    private final RequestOrigin.Presence connection = new RequestOrigin.Presence();
    private final TelemetryClient client =
            new TelemetryClient(connection, new ClientSubscription(ID, List.of("*"), INTERVAL_MS), 1, START_MS);

    private ErrorCode push(long afterMs, int subscriptionId, int compression, boolean terminating) {
        return client.push(PushTelemetryRequest.builder().subscriptionId(subscriptionId)
                .compressionType((byte) compression).terminating(terminating).build(), START_MS + afterMs, 100);
    }

    private ErrorCode push(long afterMs) {
        return push(afterMs, ID, 0, false);
    }

    @Test
    void aClientPushesOnceAnIntervalAndImmediatelyAfterItsSubscription() {
        assertEquals(ErrorCode.NONE, client.ask(START_MS));
        assertEquals(ErrorCode.THROTTLING_QUOTA_EXCEEDED, client.ask(START_MS + 999));
        assertEquals(ErrorCode.NONE, push(500));
        assertEquals(ErrorCode.THROTTLING_QUOTA_EXCEEDED, push(1_499));
        assertEquals(ErrorCode.NONE, push(1_500));
        assertEquals(ErrorCode.THROTTLING_QUOTA_EXCEEDED, client.ask(START_MS + 2_499));
        assertEquals(ErrorCode.NONE, client.ask(START_MS + 2_500));
    }

    @Test
    void aRejectedClientSubscribesAndPushesAgainImmediately() {
        assertEquals(ErrorCode.UNKNOWN_SUBSCRIPTION_ID, push(0, ID + 1, 0, false));
        assertEquals(ErrorCode.NONE, client.ask(START_MS));
        assertEquals(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, push(0, ID, 5, false));
        assertEquals(ErrorCode.NONE, client.ask(START_MS));
        assertEquals(ErrorCode.NONE, push(0));
        assertEquals(ErrorCode.THROTTLING_QUOTA_EXCEEDED, client.ask(START_MS));
    }

    @Test
    void acceptsTheTerminatingPushAtAnyTime() {
        assertEquals(ErrorCode.NONE, push(0));
        assertEquals(ErrorCode.NONE, push(1, ID, 0, true));
        assertEquals(ErrorCode.INVALID_REQUEST, push(5_000));
        assertFalse(client.isExpired(START_MS + 5_000), "its last metrics can be scraped");
        assertTrue(client.isExpired(START_MS + 65_000));
    }

    @Test
    void inactiveAndDisconnectedClientsExpire() {
        assertFalse(client.isExpired(START_MS + 60_000));
        assertTrue(client.isExpired(START_MS + 60_001));
        push(60_000);
        assertFalse(client.isExpired(START_MS + 60_002));
        connection.end();
        assertFalse(client.isExpired(START_MS + 60_003));
        assertTrue(client.isExpired(START_MS + 60_004));
    }
}
