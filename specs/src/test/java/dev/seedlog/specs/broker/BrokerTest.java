package dev.seedlog.specs.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.StandaloneDefaults;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.contract.ObservedProgram;
import dev.seedlog.env.contract.Peer;
import dev.seedlog.env.contract.Script;
import dev.seedlog.env.contract.TestNode;
import dev.seedlog.env.contract.TestWorld;
import dev.seedlog.env.contract.WorldTest;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.BrokerProgram;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.request.RequestReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import dev.seedlog.wire.message.RequestHeader;
import dev.seedlog.wire.message.ResponseHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.Parameter;

/** A complete node in a simulated or real world, and clients that can send it any bytes. */
public abstract class BrokerTest extends WorldTest {

    private static final int SHARDS = Integer.getInteger("seedlog.test.shards", 1);
    private static final short CREATE_TOPICS_VERSION = 7;
    private static final short DESCRIBE_CONFIGS_VERSION = 4;

    private final Map<String, String> changed = new LinkedHashMap<>();

    @Parameter
    private int shards = SHARDS;

    private TestNode node;
    private ObservedProgram running;
    private Script clients;
    private TestClient client;

    /** A simulated world, unless a test overrides this. */
    @Override
    protected TestWorld newWorld() {
        return new SimNodeWorld(1);
    }

    /** More configurations of the node. */
    protected Map<String, String> config() {
        return Map.of();
    }

    /** The number of shards of the node. {@code -Dseedlog.test.shards} runs all tests with another number. */
    protected int shards() {
        return shards;
    }

    /** The numbers of shards for {@link OnOneAndThreeShards}. */
    static IntStream shardCounts() {
        return IntStream.of(SHARDS, 3).distinct();
    }

    @BeforeEach
    final void startNode() {
        node = world().node();
        start();
        clients = startScript(world().node());
        client = connect();
    }

    protected final TestNode node() {
        return node;
    }

    /** The node's metrics by Kafka's names. Only in a simulated world. */
    protected final Map<String, Double> metrics() {
        return running.metrics();
    }

    /** The node's report for monitoring systems. Only in a simulated world. */
    protected final MetricReport metricReport() {
        return running.report();
    }

    /** A client that is connected from the start. */
    protected final TestClient client() {
        return client;
    }

    /** Starts the node again after it has ended, and connects the client. */
    protected final void startAgain() {
        start();
        client = connect();
    }

    /** Restarts the node with more configurations, given as alternating names and values. */
    protected final void restartWith(String... settings) {
        for (int i = 0; i < settings.length; i += 2) {
            changed.put(settings[i], settings[i + 1]);
        }
        node.stop();
        world().runUntil("the node has stopped", () -> !node.running());
        startAgain();
    }

    /** Starts the node again after it has ended. Returns whether it became ready; then the client is connected. */
    protected final boolean mayStartAgain() {
        launch();
        if (!node.running()) {
            return false;
        }
        client = connect();
        return true;
    }

    private void start() {
        launch();
        assertEquals(null, node.fatalReason());
    }

    private void launch() {
        running = new ObservedProgram(program());
        node.start(shards(), running);
        world().runUntil("the node is ready", () -> node.bootstrap() != null || !node.running());
    }

    /** The node's program, with the test's configuration. */
    protected final NodeProgram program() {
        return new BrokerProgram(nodeConfig(), CodecInstances.pureJava());
    }

    private NodeConfig nodeConfig() {
        Map<String, String> wanted = new LinkedHashMap<>();
        wanted.put("listeners", "PLAINTEXT://" + node.host() + ":0,CONTROLLER://" + node.host() + ":0");
        wanted.put("advertised.listeners", "PLAINTEXT://" + node.host() + ":0");
        wanted.put("log.dirs", node.scratchDirectory());
        wanted.put("group.initial.rebalance.delay.ms", "0");
        wanted.putAll(config());
        wanted.putAll(changed);
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        wanted.forEach((name, value) -> entries.add(new ConfigEntry(name, value, "test")));
        return NodeConfig.of(Config.of(entries));
    }

    /** A new connection to the node. */
    protected final TestClient connect() {
        return connect(node.bootstrap());
    }

    /** A new connection to this address of the node. */
    protected final TestClient connect(HostPort address) {
        return new TestClient(address);
    }

    /** Creates a topic and returns its id. The configurations are alternating names and values. */
    protected final Uuid createTopic(String name, int partitions, String... configs) {
        List<CreateTopicsRequest.CreatableTopicConfig> own = new ArrayList<>();
        for (int i = 0; i < configs.length; i += 2) {
            own.add(CreateTopicsRequest.CreatableTopicConfig.builder().name(configs[i]).value(configs[i + 1]).build());
        }
        CreateTopicsRequest.CreatableTopic topic = CreateTopicsRequest.CreatableTopic.builder().name(name)
                .numPartitions(partitions).replicationFactor((short) 1).configs(own).build();
        CreateTopicsResponse response = client.call(Api.CREATE_TOPICS, CREATE_TOPICS_VERSION,
                CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(topic)).build(),
                CreateTopicsResponse::read);
        assertEquals(0, response.topics().get(0).errorCode(), response.topics().get(0).errorMessage());
        return response.topics().get(0).topicId();
    }

    /** The value of a topic's configuration in the node's response; null if there is no such topic. */
    protected final String describe(String topic, String key) {
        DescribeConfigsResponse.DescribeConfigsResult result = client.call(Api.DESCRIBE_CONFIGS,
                DESCRIBE_CONFIGS_VERSION, DescribeConfigsRequest.builder().resources(List.of(
                        DescribeConfigsRequest.DescribeConfigsResource.builder().resourceType(ConfigResource.TOPIC)
                                .resourceName(topic).configurationKeys(List.of(key)).build()))
                        .build(),
                DescribeConfigsResponse::read).results().get(0);
        return result.errorCode() == 0 ? result.configs().get(0).value() : null;
    }

    /** A client's connection. */
    public final class TestClient {
        private final Peer peer = new Peer();
        private int read;
        private int nextCorrelationId = 100;

        private TestClient(HostPort address) {
            on(clients, env -> peer.opened(env.network().connect(address, peer)));
            world().runUntil("the client is connected", () -> peer.connected() || peer.closed());
        }

        /** Sends bytes as they are. */
        public void sendRaw(byte[] bytes) {
            BrokerTest.this.send(clients, peer.connection(), bytes);
        }

        /** Sends a request without waiting for the response. */
        public void send(Api api, int version, WireMessage request) {
            sendRaw(frame(api, version, nextCorrelationId++, request));
        }

        /** Sends a request with this client id. */
        public void sendAs(String clientId, Api api, int version, WireMessage request) {
            sendRaw(frame(api, version, nextCorrelationId++, clientId, request));
        }

        /** Waits for the next response, which must be one of this API. */
        public <T extends WireMessage> T response(Api api, int version, RequestReader<T> reader) {
            byte[] frame = nextFrame();
            WireReader body = new WireReader().wrap(BufferSlice.of(frame));
            ResponseHeader.read(body, api.responseHeaderVersion((short) version));
            T response = reader.read(body, (short) version);
            body.requireEnd(api.toString());
            return response;
        }

        /** Sends a request and waits for the response. */
        public <T extends WireMessage> T call(Api api, int version, WireMessage request, RequestReader<T> reader) {
            send(api, version, request);
            return response(api, version, reader);
        }

        /** Waits for the next frame and returns its content. */
        public byte[] nextFrame() {
            world().runUntil("a response", () -> peer.closed() || hasFrame());
            if (!hasFrame()) {
                throw new AssertionError("the node closed the connection: " + peer.closings());
            }
            byte[] all = peer.received();
            int size = ByteBuffer.wrap(all).getInt(read);
            byte[] frame = Arrays.copyOfRange(all, read + Integer.BYTES, read + Integer.BYTES + size);
            read += Integer.BYTES + size;
            return frame;
        }

        /** Whether a response has arrived that was not taken yet. */
        public boolean hasFrame() {
            int unread = peer.receivedBytes() - read;
            return unread >= Integer.BYTES
                    && unread >= Integer.BYTES + ByteBuffer.wrap(peer.received()).getInt(read);
        }

        /** Waits until the node closes the connection. */
        public void awaitClosed() {
            world().runUntil("the node closes the connection", peer::closed);
        }

        public void pauseReads() {
            run(clients, env -> peer.connection().pauseReads());
        }

        public void resumeReads() {
            run(clients, env -> peer.connection().resumeReads());
        }

        public boolean closed() {
            return peer.closed();
        }

        public void close() {
            run(clients, env -> peer.connection().close(dev.seedlog.env.CloseReason.DONE));
        }
    }

    /** The frame of a request. */
    public static byte[] frame(Api api, int version, int correlationId, WireMessage request) {
        return frame(api, version, correlationId, "test", request);
    }

    private static byte[] frame(Api api, int version, int correlationId, String clientId, WireMessage request) {
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        WireWriter writer = new WireWriter().wrap(buffer, 0);
        int frame = writer.beginFrame();
        RequestHeader.builder().requestApiKey(api.id()).requestApiVersion((short) version)
                .correlationId(correlationId).clientId(clientId).build()
                .write(writer, api.requestHeaderVersion((short) version));
        request.write(writer, (short) version);
        writer.endFrame(frame);
        byte[] bytes = new byte[writer.bufferedBytes()];
        buffer.getBytes(0, bytes);
        return bytes;
    }
}
