package dev.seedlog.specs.broker.badinput;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeSaslListeners;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.specs.wire.Corruption;
import dev.seedlog.specs.wire.SampleRequests;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.DeleteTopicsResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.SaslAuthenticateRequest;
import dev.seedlog.wire.message.SaslAuthenticateResponse;
import dev.seedlog.wire.message.SaslHandshakeRequest;
import dev.seedlog.wire.message.SaslHandshakeResponse;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Requests of all APIs and versions with changed bytes. Some clients may do everything, some nothing, and some have not
 * authenticated. {@code -Dseedlog.test.frames} and {@code -Dseedlog.test.worlds} set how many there are.
 */
@Tag("slow")
class FuzzedRequestsTest extends SingleNodeTest {

    private static final int FRAMES = Integer.getInteger("seedlog.test.frames", 10_000);
    private static final int WORLDS = Integer.getInteger("seedlog.test.worlds", 1);
    private static final int CONNECTIONS = 50;
    private static final int FRAMES_PER_CONNECTION = 5;
    private static final long ROUND_NANOS = Nanos.ofMillis(20);
    /** A thousand fetch sessions are kept, and reused buffers grow to the size of the largest metadata change. */
    private static final long MAX_GROWTH_BYTES = 4L * 1024 * 1024;
    /** Until then, the files of deleted topics and the telemetry of closed clients are kept. */
    private static final long CLEAN_UP_NANOS = Nanos.ofSeconds(190);
    /** The serial collector frees all memory in every fourth collection only. */
    private static final int COLLECTIONS = 4;
    private static final String TOPIC = "orders";
    /** The strings in the requests. Each of them can become the name of a topic. */
    private static final List<String> NAMES = List.of(TOPIC, "group", "alice", "PLAIN", "1");
    /** The correlation id of the requests that log a client in. */
    private static final int LOGIN = -1;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        SingleNodeSaslListeners.addTo(builder)
                .config("listener.name.clients.sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256")
                .config("listener.name.clients.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_admin=x user_alice=x;")
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .config("super.users", "User:admin;User:ANONYMOUS");
    }

    static IntStream worlds() {
        return IntStream.rangeClosed(1, WORLDS);
    }

    @ParameterizedTest
    @MethodSource("worlds")
    void randomRequestsDoNotHarmTheNode(int seed) {
        // Some DeleteRecords requests of the administrator are valid.
        NAMES.forEach(cluster::allowDeleteRecords);
        assertUnharmed(new Fuzzer(seed, "admin", "alice", null));
    }

    @Test
    void clientsWithoutPermissionsChangeNothing() {
        assertUnharmed(new Fuzzer(0, "alice", null));
    }

    /** Sends requests. The heap must not grow after the first ones, and the node must be healthy at the end. */
    private void assertUnharmed(Fuzzer fuzzer) {
        fuzzer.send(FRAMES / 4);
        long before = usedHeapBytes(Set.of(TOPIC));
        fuzzer.send(FRAMES);
        // A client may have added thousands of partitions to the topic.
        long growth = usedHeapBytes(Set.of()) - before;
        assertTrue(growth < MAX_GROWTH_BYTES, "the heap has grown by " + growth + " bytes");
        assertHealthy();
    }

    /** No memory for requests is in use, no request failed unexpectedly, and a client can work. */
    private void assertHealthy() {
        // The response to a failed authentication is delayed.
        cluster.runFor(Duration.ofSeconds(1));
        assertTrue(node.isRunning(), node.exitReason());
        Map<String, Double> metrics = node.metrics();
        assertEquals(0, metrics.get("kafka.network:type=SocketServer,name=MemoryPoolUsedByRequests"));
        metrics.forEach((name, count) -> assertTrue(count == 0 || !name.contains("error=UNKNOWN_SERVER_ERROR"), name));
        WireClient admin = authenticate();
        assertEquals(0, createTopic(admin, "valid").errorCode());
        assertEquals(0, DataPath.produce(admin, "valid", 0, DataPath.batch(3)).errorCode());
        assertEquals(List.of(0L), DataPath.baseOffsets(DataPath.fetch(admin, "valid", 0, 0)));
        admin.close();
    }

    /** The used heap after all topics are deleted except the internal ones and {@code kept}. */
    private long usedHeapBytes(Set<String> kept) {
        WireClient admin = authenticate();
        List<DeleteTopicsRequest.DeleteTopicState> created = admin.call(Api.METADATA, 12, MetadataRequest.builder()
                .topics(null).build(), MetadataResponse::read).topics().stream()
                .filter(topic -> !topic.isInternal() && !kept.contains(topic.name()))
                .map(topic -> DeleteTopicsRequest.DeleteTopicState.builder().name(topic.name()).build()).toList();
        admin.call(Api.DELETE_TOPICS, 6, DeleteTopicsRequest.builder().timeoutMs(30_000).topics(created).build(),
                DeleteTopicsResponse::read).responses().forEach(topic -> assertEquals(0, topic.errorCode()));
        admin.close();
        cluster.runFor(Duration.ofNanos(CLEAN_UP_NANOS));
        // Creates the second window of each histogram.
        node.metrics();
        for (int i = 0; i < COLLECTIONS; i++) {
            // The timeline is the test's memory, not the node's.
            cluster.timeline().clear();
            System.gc();
        }
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private WireClient authenticate() {
        WireClient client = node.connect();
        client.call(Api.SASL_HANDSHAKE, 1, chosen(), SaslHandshakeResponse::read);
        assertEquals(0, client.call(Api.SASL_AUTHENTICATE, 2, password("admin"), SaslAuthenticateResponse::read)
                .errorCode());
        return client;
    }

    private static SaslHandshakeRequest chosen() {
        return SaslHandshakeRequest.builder().mechanism("PLAIN").build();
    }

    private static SaslAuthenticateRequest password(String user) {
        return SaslAuthenticateRequest.builder().authBytes(BufferSlice.of(
                ("\u0000" + user + "\u0000x").getBytes(StandardCharsets.UTF_8))).build();
    }

    private static CreateTopicsResponse.CreatableTopicResult createTopic(WireClient admin, String name) {
        return admin.call(Api.CREATE_TOPICS, 7, CreateTopicsRequest.builder().timeoutMs(30_000).topics(List.of(
                CreateTopicsRequest.CreatableTopic.builder().name(name).numPartitions(2).replicationFactor((short) 1)
                        .build()))
                .build(), CreateTopicsResponse::read).topics().get(0);
    }

    /** Clients that send changed requests. */
    private final class Fuzzer {
        private final Random random;
        private final String[] users;
        private final List<byte[]> requests = new ArrayList<>();

        /**
         * Creates the topic that some requests name.
         *
         * @param users the users of the clients; null for clients that do not authenticate
         */
        private Fuzzer(int seed, String... users) {
            this.random = new Random(seed);
            this.users = users;
            WireClient admin = authenticate();
            Uuid topicId = createTopic(admin, TOPIC).topicId();
            ApiVersionsResponse served = admin.call(Api.API_VERSIONS, 0, ApiVersionsRequest.builder().build(),
                    ApiVersionsResponse::read);
            List<Object> known = new ArrayList<>(NAMES);
            known.addAll(List.of((byte) 0, (byte) 2, (byte) 3, (short) 1, (short) -1, 0, 1, 1000, 0L, 1L, topicId,
                    DataPath.batch(1), "n,,n=alice,r=x".getBytes(StandardCharsets.UTF_8)));
            for (SampleRequests.Sample each : SampleRequests.generate(served, known, random)) {
                // An administrator can unregister a running broker. As in Kafka, it must be restarted then.
                if (each.api() != Api.UNREGISTER_BROKER) {
                    requests.add(WireClient.frame(each.api(), each.version(), requests.size(), each.message()));
                }
            }
            admin.close();
        }

        /** Sends requests until the node has responded to this many, or closed their connection. */
        private void send(int frames) {
            for (int seen = 0; seen < frames;) {
                List<WireClient> clients = new ArrayList<>();
                for (int i = 0; i < CONNECTIONS; i++) {
                    clients.add(node.connect());
                }
                clients.forEach(each -> each.sendRaw(conversation()));
                cluster.runFor(Duration.ofNanos(ROUND_NANOS));
                for (WireClient each : clients) {
                    seen += responses(each) + (each.isClosed() ? 1 : 0);
                    each.close();
                }
            }
        }

        private byte[] conversation() {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            String user = users[random.nextInt(users.length)];
            if (user != null) {
                all.writeBytes(WireClient.frame(Api.SASL_HANDSHAKE, 1, LOGIN, chosen()));
                all.writeBytes(WireClient.frame(Api.SASL_AUTHENTICATE, 2, LOGIN, password(user)));
            }
            for (int i = 0; i < FRAMES_PER_CONNECTION; i++) {
                byte[] frame = changed(requests.get(random.nextInt(requests.size())));
                if (!isUnregisterBroker(frame)) {
                    all.writeBytes(frame);
                }
            }
            return all.toByteArray();
        }

        /** A changed API key can turn any request into this one. */
        private boolean isUnregisterBroker(byte[] frame) {
            return frame.length >= Integer.BYTES + Short.BYTES
                    && ByteBuffer.wrap(frame).getShort(Integer.BYTES) == Api.UNREGISTER_BROKER.id();
        }

        /** Most frames keep their size, so that the node reads the following ones. */
        private byte[] changed(byte[] request) {
            if (random.nextInt(50) == 0) {
                return Corruption.corrupted(request, random);
            }
            byte[] body = Arrays.copyOfRange(request, Integer.BYTES, request.length);
            byte[] changed = random.nextInt(4) == 0 ? body : Corruption.corrupted(body, random);
            return ByteBuffer.allocate(request.length).putInt(changed.length).put(changed).array();
        }

        /** Counts the responses, excluding authentication responses. */
        private int responses(WireClient client) {
            int count = 0;
            while (client.hasResponse()) {
                byte[] frame = client.receiveFrame();
                count += frame.length < Integer.BYTES || ByteBuffer.wrap(frame).getInt() == LOGIN ? 0 : 1;
            }
            return count;
        }
    }
}
