package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.specs.broker.BrokerTest;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The effects of the settings that limit connections and requests. */
class ConnectionSettingsTest extends BrokerTest {

    /** The machine of the test's clients. */
    private static final String CLIENTS = "host2";
    private static final long LATEST = -1;
    private static final int BROKER_PORT = 9_192;

    private int open(int connections) {
        int open = 0;
        for (int i = 0; i < connections; i++) {
            TestClient next = connect();
            world().runFor(Nanos.ofMillis(100));
            open += next.closed() ? 0 : 1;
        }
        return open;
    }

    @Test
    void limitsTheConnectionsOfAnAddress() {
        restartWith("max.connections.per.ip", "4");
        assertEquals(3, open(6), "there is one earlier connection");
    }

    @Test
    void overridesTheConnectionLimitOfAnAddress() {
        restartWith("max.connections.per.ip", "3", "max.connections.per.ip.overrides", "other:1," + CLIENTS + ":5");
        assertEquals(4, open(7), "there is one earlier connection");
    }

    /** max.connections */
    @Test
    void overridesTheConnectionLimitOfAListener() {
        restartWith("listener.name.plaintext.max.connections", "4");
        assertEquals(3, open(6), "there is one earlier connection");
    }

    @Test
    void aBrokerThatConnectsAboveTheLimitReplacesAClient() {
        String clients = "PLAINTEXT://" + node().host() + ":0";
        String brokers = "BROKERS://" + node().host() + ":" + BROKER_PORT;
        restartWith("listeners", clients + "," + brokers + ",CONTROLLER://" + node().host() + ":0",
                "advertised.listeners", clients + "," + brokers, "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,BROKERS:PLAINTEXT,CONTROLLER:PLAINTEXT", "inter.broker.listener.name", "BROKERS",
                "max.connections", "20");
        List<TestClient> all = new ArrayList<>(List.of(client()));
        for (int i = 0; i < 20; i++) {
            all.add(connect());
        }
        world().runFor(Nanos.ofMillis(100));
        long before = all.stream().filter(each -> !each.closed()).count();
        TestClient broker = connect(new HostPort(node().host(), BROKER_PORT));
        world().runFor(Nanos.ofMillis(100));
        assertFalse(broker.closed());
        assertEquals(before - 1, all.stream().filter(each -> !each.closed()).count());
        connect().awaitClosed();
    }

    /** max.connection.creation.rate */
    @Test
    void connectionsAboveTheRateAreServedLater() {
        restartWith("max.connection.creation.rate", "1", "quota.window.num", "2");
        assertEquals(1, served(6));
        String listener = "kafka.server:type=socket-server-metrics,listener=PLAINTEXT.";
        assertEquals(3_000, metrics().get(listener + "connection-accept-throttle-time"), 100, "1 to 5 seconds");
        assertEquals(0, metrics().get(listener + "ip-connection-accept-throttle-time"));
        restartWith("max.connection.creation.rate", "1000",
                "listener.name.plaintext.max.connection.creation.rate", "2");
        assertEquals(2, served(6));
    }

    /** The number of new connections that get a response at once. The others get it later. */
    private int served(int connections) {
        world().runFor(Nanos.ofSeconds(10));
        List<TestClient> all = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            all.add(connect());
            all.get(i).send(Api.API_VERSIONS, 0, ApiVersionsRequest.builder().build());
        }
        world().runFor(Nanos.ofMillis(100));
        int atOnce = (int) all.stream().filter(TestClient::hasFrame).count();
        world().runUntil("all are served", () -> all.stream().allMatch(TestClient::hasFrame));
        return atOnce;
    }

    @Test
    void aConnectionThatIsIdleIsClosedInTime() {
        restartWith("connections.max.idle.ms", "3000");
        world().runFor(Nanos.ofMillis(2_000));
        assertFalse(client().closed());
        world().runFor(Nanos.ofMillis(2_500));
        assertTrue(client().closed());
    }

    @Test
    void limitsTheBytesOfARequest() {
        restartWith("socket.request.max.bytes", "2000");
        TestClient modest = connect();
        modest.sendRaw(ByteBuffer.allocate(4).putInt(2_000).array());
        client().sendRaw(ByteBuffer.allocate(4).putInt(2_001).array());
        client().awaitClosed();
        assertFalse(modest.closed());
    }

    @Test
    void requestsInSeveralPiecesWaitForMemory() {
        restartWith("socket.request.max.bytes", "130000", "queued.max.request.bytes", "130000");
        assertFalse(isServedBesideAnother());
        String memory = "kafka.server:type=socket-server-metrics.MemoryPool";
        assertEquals(100, metrics().get(memory + "DepletedTimeTotal"), 50);
        world().runFor(Nanos.ofSeconds(10));
        assertTrue(metrics().get(memory + "AvgDepletedPercent") > 0);
        restartWith("queued.max.request.bytes", "1000000");
        assertTrue(isServedBesideAnother());
    }

    /** Whether a request is received while another client sends only the beginning of one. */
    private boolean isServedBesideAnother() {
        TestClient slow = connect();
        slow.sendRaw(ByteBuffer.allocate(10_000).putInt(90_000).array());
        world().runFor(Nanos.ofMillis(100));
        byte[] request = frame(Api.PRODUCE, DataPath.PRODUCE_VERSION, 1,
                DataPath.produceRequest("none", Uuid.ZERO, 0, DataPath.ALL, DataPath.batch(1_000)));
        client().sendRaw(java.util.Arrays.copyOf(request, 30));
        world().runFor(Nanos.ofMillis(100));
        client().sendRaw(java.util.Arrays.copyOfRange(request, 30, request.length));
        world().runFor(Nanos.ofMillis(100));
        boolean served = client().hasFrame();
        slow.close();
        world().runUntil("the request is served when there is memory", client()::hasFrame);
        return served;
    }

    @Test
    void limitsThePendingRequestsOfAConnection() {
        createTopic("t", 1);
        restartWith("queued.max.requests", "1");
        assertEquals(0, writtenBehindAFetchThatWaits());
        restartWith("queued.max.requests", "2");
        assertEquals(2, writtenBehindAFetchThatWaits(), "the waiting request is written, too");
    }

    private long writtenBehindAFetchThatWaits() {
        TestClient other = connect();
        long end = DataPath.listOffset(other, 7, "t", LATEST).offset();
        client().send(Api.FETCH, DataPath.FETCH_VERSION,
                DataPath.fetchRequest("t", DataPath.from(0, end)).minBytes(100_000).maxWaitMs(5_000).build());
        world().runFor(Nanos.ofMillis(100));
        client().send(Api.PRODUCE, DataPath.PRODUCE_VERSION,
                DataPath.produceRequest("t", Uuid.ZERO, 0, DataPath.ALL, DataPath.batch(1)));
        world().runFor(Nanos.ofMillis(1_000));
        long written = DataPath.listOffset(other, 7, "t", LATEST).offset();
        client().nextFrame();
        assertEquals(0, DataPath.only(client().response(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceResponse::read))
                .errorCode());
        return written;
    }
}
