package dev.seedlog.specs.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The effects of the settings that limit connections and requests. */
class ConnectionSettingsTest extends SingleNodeTest {

    /** The host of the test's clients. */
    private static final String CLIENTS = "client";
    private static final long LATEST = -1;
    private static final int BROKER_PORT = 9_192;

    private int open(int connections) {
        int open = 0;
        for (int i = 0; i < connections; i++) {
            open += connectAndAsk().isClosed() ? 0 : 1;
        }
        return open;
    }

    /** A connection that has sent nothing would give way to the next. */
    private WireClient connectAndAsk() {
        WireClient next = node.connect();
        next.tryCall(Api.API_VERSIONS, 0, ApiVersionsRequest.builder().build(), ApiVersionsResponse::read);
        return next;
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
        assertEquals(4, open(6), "the earlier connection has sent nothing, and gives way");
    }

    private void addInterBrokerListener() {
        String clients = "PLAINTEXT://" + node.host() + ":9092";
        String brokers = "BROKERS://" + node.host() + ":" + BROKER_PORT;
        restartWith("listeners", clients + "," + brokers + ",CONTROLLER://" + node.host() + ":9093",
                "advertised.listeners", clients + "," + brokers, "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,BROKERS:PLAINTEXT,CONTROLLER:PLAINTEXT", "inter.broker.listener.name", "BROKERS");
    }

    @Test
    void aBrokerThatConnectsAboveTheLimitReplacesAClient() {
        addInterBrokerListener();
        restartWith("max.connections", "20");
        List<WireClient> all = new ArrayList<>(List.of(client));
        for (int i = 0; i < 21; i++) {
            all.add(connectAndAsk());
        }
        cluster.runFor(Duration.ofMillis(100));
        long before = all.stream().filter(each -> !each.isClosed()).count();
        WireClient broker = cluster.connect(new HostPort(node.host(), BROKER_PORT));
        cluster.runFor(Duration.ofMillis(100));
        node.connect().awaitClosed();
        assertFalse(broker.isClosed(), "a broker does not give way to a client, even before its first request");
        broker.call(Api.API_VERSIONS, 0, ApiVersionsRequest.builder().build(), ApiVersionsResponse::read);
        cluster.runFor(Duration.ofMillis(100));
        assertEquals(before - 1, all.stream().filter(each -> !each.isClosed()).count());
    }

    /** max.connection.creation.rate */
    @Test
    void connectionsAboveTheRateAreServedLater() {
        restartWith("max.connection.creation.rate", "1", "quota.window.num", "2");
        assertEquals(1, served(6));
        String listener = "kafka.server:type=socket-server-metrics,listener=PLAINTEXT.";
        assertEquals(3_000, node.metrics().get(listener + "connection-accept-throttle-time"), 100, "1 to 5 seconds");
        assertEquals(0, node.metrics().get(listener + "ip-connection-accept-throttle-time"));
        restartWith("max.connection.creation.rate", "1000",
                "listener.name.plaintext.max.connection.creation.rate", "2");
        assertEquals(2, served(6));
    }

    @Test
    void theInterBrokerListenerHasOnlyItsOwnRate() {
        addInterBrokerListener();
        HostPort brokers = new HostPort(node.host(), BROKER_PORT);
        restartWith("max.connection.creation.rate", "2", "quota.window.num", "2");
        assertEquals(6, served(brokers, 6));
        restartWith("listener.name.brokers.max.connection.creation.rate", "2");
        assertEquals(2, served(brokers, 6));
    }

    @Test
    void controllerListenersFollowTheStaticAndTheDynamicRate() {
        restartWith("max.connection.creation.rate", "4", "quota.window.num", "2");
        assertEquals(4, served(node.controllerAddress(), 6));
        assertTrue(cluster.call(ConfigCalls.alterBroker(1, Map.of("max.connection.creation.rate", "3"))).isOk());
        assertEquals(3, served(node.controllerAddress(), 5));
    }

    @Test
    void aRateOfZeroLocksOutNeitherNodesNorOperators() {
        assertTrue(cluster.call(ConfigCalls.alterBroker(1, Map.of("max.connection.creation.rate", "0"))).isOk());
        restartWith("quota.window.num", "2");
        assertEquals(1, served(2));
    }

    @Test
    void aBrokerRegistersDuringAFloodOfTheControllerListener() {
        try (SimulatedCluster flooded = ClusterDriver.simulated(1).controllers(1).brokers(1)
                .config("max.connection.creation.rate", "10").start()) {
            SimulatedNode broker = flooded.node(2).stop();
            Random random = new Random(1);
            Runnable flood = () -> {
                flooded.connect(flooded.node(1).controllerAddress());
                flooded.runFor(Duration.ofMillis(random.nextInt(100)));
            };
            IntStream.range(0, 500).forEach(i -> flood.run());
            broker.start();
            for (int i = 0; i < 600 && !broker.isServing(); i++) {
                flood.run();
            }
            assertTrue(broker.isServing());
        }
    }

    private int served(int connections) {
        return served(node.address(), connections);
    }

    /** The number of new connections that get a response immediately. The others get it later. */
    private int served(HostPort listener, int connections) {
        cluster.runFor(Duration.ofSeconds(10));
        List<WireClient> all = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            all.add(cluster.connect(listener));
            all.get(i).send(Api.API_VERSIONS, 0, ApiVersionsRequest.builder().build());
        }
        cluster.runFor(Duration.ofMillis(100));
        int atOnce = (int) all.stream().filter(WireClient::hasResponse).count();
        cluster.awaitUntil("all are served", () -> all.stream().allMatch(WireClient::hasResponse));
        return atOnce;
    }

    @Test
    void aConnectionThatIsIdleIsClosedInTime() {
        restartWith("connections.max.idle.ms", "3000");
        cluster.runFor(Duration.ofMillis(2_000));
        assertFalse(client.isClosed());
        cluster.runFor(Duration.ofMillis(2_500));
        assertTrue(client.isClosed());
    }

    @Test
    void limitsTheBytesOfARequest() {
        restartWith("socket.request.max.bytes", "2000");
        WireClient modest = node.connect();
        modest.sendRaw(ByteBuffer.allocate(4).putInt(2_000).array());
        client.sendRaw(ByteBuffer.allocate(4).putInt(2_001).array());
        client.awaitClosed();
        assertFalse(modest.isClosed());
    }

    @Test
    void requestsInSeveralPiecesWaitForMemory() {
        restartWith("socket.request.max.bytes", "130000", "queued.max.request.bytes", "130000");
        assertFalse(isServedBesideAnother());
        String memory = "kafka.server:type=socket-server-metrics.MemoryPool";
        assertEquals(100, node.metrics().get(memory + "DepletedTimeTotal"), 50);
        cluster.runFor(Duration.ofSeconds(10));
        assertTrue(node.metrics().get(memory + "AvgDepletedPercent") > 0);
        restartWith("queued.max.request.bytes", "1000000");
        assertTrue(isServedBesideAnother());
    }

    /** Whether a request is received while another client sends only the beginning of one. */
    private boolean isServedBesideAnother() {
        WireClient slow = node.connect();
        slow.sendRaw(ByteBuffer.allocate(10_000).putInt(90_000).array());
        cluster.runFor(Duration.ofMillis(100));
        byte[] request = WireClient.frame(Api.PRODUCE, DataPath.PRODUCE_VERSION, 1,
                DataPath.produceRequest("none", Uuid.ZERO, 0, DataPath.ALL, DataPath.batch(1_000)));
        client.sendRaw(java.util.Arrays.copyOf(request, 30));
        cluster.runFor(Duration.ofMillis(100));
        client.sendRaw(java.util.Arrays.copyOfRange(request, 30, request.length));
        cluster.runFor(Duration.ofMillis(100));
        boolean served = client.hasResponse();
        slow.close();
        cluster.awaitUntil("the request is served when there is memory", client::hasResponse);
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
        WireClient other = node.connect();
        long end = DataPath.listOffset(other, 7, "t", LATEST).offset();
        client.send(Api.FETCH, DataPath.FETCH_VERSION,
                DataPath.fetchRequest("t", DataPath.from(0, end)).minBytes(100_000).maxWaitMs(5_000).build());
        cluster.runFor(Duration.ofMillis(100));
        client.send(Api.PRODUCE, DataPath.PRODUCE_VERSION,
                DataPath.produceRequest("t", Uuid.ZERO, 0, DataPath.ALL, DataPath.batch(1)));
        cluster.runFor(Duration.ofMillis(1_000));
        long written = DataPath.listOffset(other, 7, "t", LATEST).offset();
        client.receiveFrame();
        assertEquals(0, DataPath.only(client.receive(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceResponse::read))
                .errorCode());
        return written;
    }
}
