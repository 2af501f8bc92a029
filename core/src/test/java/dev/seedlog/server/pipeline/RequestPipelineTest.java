package dev.seedlog.server.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.InvariantViolation;
import dev.seedlog.env.CloseReason;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.connection.ConnectionFixture;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.EndTxnRequest;
import dev.seedlog.wire.message.ListGroupsRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestPipelineTest {

    private final ConnectionFixture fixture = new ConnectionFixture();
    private final ConnectionFixture.Client client = fixture.connect("10.0.0.1");

    @Test
    void theHeaderIsReadInTheFormOfEachVersion() {
        client.send(ConnectionFixture.frame(Api.API_VERSIONS, 0, 1, ApiVersionsRequest.builder().build()),
                ConnectionFixture.frame(Api.API_VERSIONS, 4, 2, ApiVersionsRequest.builder().clientSoftwareName("x")
                        .clientSoftwareVersion("1").build()));
        assertEquals(List.of(1, 2), fixture.asked.stream().map(RequestContext::correlationId).toList());
        assertEquals(List.of("test", "test"), fixture.asked.stream().map(RequestContext::clientId).toList());
        assertNull(client.connection.closedWhy);
    }

    @Test
    void apiVersionsInAnUnknownVersionGetsAResponseInVersionZero() {
        client.send(headerOnly(Api.API_VERSIONS.id(), 99, 7));
        assertEquals(List.of(7), client.responded());
        assertEquals(35, ByteBuffer.wrap(client.connection.respond(0)).getShort(8));
        assertNull(client.connection.closedWhy);
    }

    @ParameterizedTest
    @ValueSource(shorts = {-1, 9_999, Short.MIN_VALUE, Short.MAX_VALUE})
    void anUnknownApiEndsTheConnection(short key) {
        client.send(headerOnly(key, 0, 1));
        assertRejected();
    }

    @Test
    void anApiThatIsNotServedEndsTheConnection() {
        client.send(headerOnly(Api.LEAVE_GROUP.id(), 0, 1));
        assertRejected();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 4, Short.MAX_VALUE})
    void aVersionThatIsNotServedEndsTheConnection(int version) {
        client.send(headerOnly(Api.LIST_GROUPS.id(), version, 1));
        assertRejected();
    }

    @Test
    void aTruncatedRequestEndsTheConnectionAndIsNotHandled() {
        byte[] whole = ConnectionFixture.frame(Api.API_VERSIONS, 3, 1, ApiVersionsRequest.builder()
                .clientSoftwareName("abc").clientSoftwareVersion("1").build());
        for (int size = 1; size < whole.length - Integer.BYTES; size++) {
            ConnectionFixture each = new ConnectionFixture();
            ConnectionFixture.Client cut = each.connect("10.0.0.1");
            byte[] frame = Arrays.copyOf(whole, Integer.BYTES + size);
            ByteBuffer.wrap(frame).putInt(0, size);
            cut.send(frame);
            assertEquals(CloseReason.PROTOCOL_ERROR, cut.connection.closedWhy, "cut to " + size + " bytes");
            assertEquals(List.of(), each.asked);
            assertEquals(0, each.host.connectionCount());
        }
    }

    @Test
    void bytesAfterARequestAreIgnored() {
        byte[] frame = Arrays.copyOf(ConnectionFixture.ask(1), ConnectionFixture.ask(1).length + 3);
        ByteBuffer.wrap(frame).putInt(0, frame.length - Integer.BYTES);
        client.send(frame, ConnectionFixture.ask(2));
        assertEquals(List.of(1, 2), fixture.asked.stream().map(RequestContext::correlationId).toList());
        assertNull(client.connection.closedWhy);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, Integer.MIN_VALUE, Integer.MAX_VALUE, ConnectionFixture.LARGEST_REQUEST_BYTES + 1})
    void aFrameOfAnIllegalSizeEndsTheConnection(int size) {
        client.send(ByteBuffer.allocate(4).putInt(size).array());
        assertRejected();
    }

    @Test
    void ignoresFramesBehindARejectedRequest() {
        byte[] bad = headerOnly((short) 9_999, 0, 1);
        byte[] good = ConnectionFixture.ask(2);
        client.send(ByteBuffer.allocate(bad.length + good.length).put(bad).put(good).array());
        assertRejected();
        client.send(good);
        assertEquals(List.of(), fixture.asked);
    }

    @Test
    void aHandlerThatFailsFailsItsRequestOnly() {
        fixture.onApiVersions = (context, request) -> {
            throw new IllegalStateException("a defect");
        };
        client.send(ConnectionFixture.ask(1));
        fixture.onApiVersions = (context, request) -> context.respond(ConnectionFixture.response());
        client.send(ConnectionFixture.ask(2));
        assertEquals(List.of(1, 2), client.responded());
        assertEquals(ErrorCode.UNKNOWN_SERVER_ERROR.code(), client.connection.error(0));
        assertEquals(0, client.connection.error(1));
    }

    @Test
    void aHandlerThatFailsEndsTheConnectionWhereTheVersionHasNoPlaceForTheError() {
        ConnectionFixture.Client other = fixture.connect("10.0.0.2");
        fixture.onFetch = (context, request) -> {
            throw new IllegalStateException("a defect");
        };
        client.send(ConnectionFixture.askFetch(4, 1));
        assertEquals(CloseReason.PROTOCOL_ERROR, client.connection.closedWhy);
        other.send(ConnectionFixture.ask(2));
        assertEquals(1, fixture.asked.size());
    }

    @Test
    void aHandlerThatFailsAfterItsResponseEndsTheConnectionToo() {
        fixture.onApiVersions = (context, request) -> {
            context.respond(ConnectionFixture.response());
            throw new IllegalStateException("a defect");
        };
        client.send(ConnectionFixture.ask(1));
        assertEquals(CloseReason.PROTOCOL_ERROR, client.connection.closedWhy);
    }

    @Test
    void aStackOverflowFailsItsRequestAndIsCounted() {
        fixture.onApiVersions = (context, request) -> {
            throw new StackOverflowError();
        };
        client.send(ConnectionFixture.ask(1));
        assertEquals(ErrorCode.UNKNOWN_SERVER_ERROR.code(), client.connection.error(0));
        MetricReport report = new MetricReport();
        fixture.host.report(report);
        assertEquals(1, ((MetricValue.Rate) report.values().get(
                MetricName.of("kafka.server", "RequestFailures", "FailedRequestsPerSec"))).count());
    }

    @Test
    void aLibraryThatFailsToLoadFailsOnlyItsRequest() {
        fixture.onApiVersions = (context, request) -> {
            throw new ExceptionInInitializerError("no cryptographic policy");
        };
        client.send(ConnectionFixture.ask(1));
        assertEquals(ErrorCode.UNKNOWN_SERVER_ERROR.code(), client.connection.error(0));
    }

    @Test
    void anExceptionInALaterTurnFailsItsRequestAndDropsItsWaitingWork() {
        client.send(ConnectionFixture.ask(1), ConnectionFixture.ask(2));
        RequestContext first = fixture.asked.get(0);
        List<String> dropped = new ArrayList<>();
        first.whenAbandoned(() -> dropped.add("first"));
        first.resume(RequestPipelineTest::defect);
        first.respond(ConnectionFixture.response());
        fixture.asked.get(1).respond(ConnectionFixture.response());

        assertEquals(List.of("first"), dropped);
        assertEquals(List.of(1, 2), client.responded());
        assertEquals(ErrorCode.UNKNOWN_SERVER_ERROR.code(), client.connection.error(0));
        assertEquals(0, client.connection.error(1));
        assertEquals(1, fixture.failures.size());
    }

    @Test
    void anExceptionAfterAPartHasRespondedFailsTheWholeRequest() {
        fixture.onApiVersions = (context, request) -> PartialRequest.handle(context, request,
                (part, same) -> fixture.asked.add(part), response -> defect());
        client.send(ConnectionFixture.ask(1));
        fixture.asked.get(0).respond(ConnectionFixture.response());
        assertEquals(ErrorCode.UNKNOWN_SERVER_ERROR.code(), client.connection.error(0));
    }

    @Test
    void anExceptionOfTheDecoderEndsTheConnection() {
        client.send(ConnectionFixture.frame(Api.END_TXN, 0, 1, EndTxnRequest.builder().build()));
        assertEquals(CloseReason.PROTOCOL_ERROR, client.connection.closedWhy);
        assertEquals(1, fixture.failures.size());
    }

    @Test
    void aSecondResponseEndsTheConnection() {
        fixture.onApiVersions = (context, request) -> {
            context.respond(ConnectionFixture.response());
            context.respond(ConnectionFixture.response());
        };
        client.send(ConnectionFixture.ask(1));
        assertEquals(CloseReason.PROTOCOL_ERROR, client.connection.closedWhy);
    }

    private static WireMessage defect() {
        throw new IllegalStateException("a defect");
    }

    @Test
    void propagatesInvariantViolations() {
        fixture.onApiVersions = (context, request) -> context.resume(() -> {
            throw InvariantViolation.interrupted("an append", new IllegalStateException("a defect"));
        });
        assertThrows(InvariantViolation.class, () -> client.send(ConnectionFixture.ask(1)));
    }

    @Test
    void aVersionInTheMiddleIsServed() {
        client.send(ConnectionFixture.frame(Api.LIST_GROUPS, 3, 1, ListGroupsRequest.builder().build()));
        assertEquals(1, fixture.asked.size());
        assertEquals(3, fixture.asked.get(0).version());
    }

    private void assertRejected() {
        assertEquals(CloseReason.PROTOCOL_ERROR, client.connection.closedWhy);
        assertEquals(0, fixture.host.connectionCount());
        assertTrue(fixture.asked.isEmpty());
    }

    /** A request of key, version, correlation id and no client id, without a body. */
    private static byte[] headerOnly(int key, int version, int correlationId) {
        return ByteBuffer.allocate(14).putInt(10).putShort((short) key).putShort((short) version)
                .putInt(correlationId).putShort((short) -1).array();
    }
}
