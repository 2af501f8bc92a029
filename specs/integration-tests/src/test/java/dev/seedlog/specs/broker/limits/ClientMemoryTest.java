package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.frame.PeerChannel;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Clients that stall, never read or ask for much, on a node with a small memory budget. */
class ClientMemoryTest extends SingleNodeTest {

    private static final int BUDGET_BYTES = 1_000_000;
    private static final int MAX_FRAME_BYTES = 200_000;
    private static final String METRIC = "kafka.network:type=SocketServer,name=MemoryPool";

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("socket.request.max.bytes", String.valueOf(MAX_FRAME_BYTES))
                .config("queued.max.request.bytes", String.valueOf(BUDGET_BYTES * shards()))
                .config("auto.create.topics.enable", "false");
    }

    @Test
    void anAnnouncedFrameTakesNoMemory() {
        List<WireClient> stalled = connect(20, start(1));
        assertTrue(metric("Used") < 300_000 * shards(), "used: " + metric("Used"));
        assertIsServedInPieces(client);
        assertEquals(0, closed(stalled));
    }

    @Test
    void stalledFramesAreEvictedForOneThatWaits() {
        List<WireClient> stalled = connect(5, start(20_000));
        assertIsServedInPieces(client);
        assertTrue(closed(stalled) > 0 && closed(stalled) < stalled.size(), "closed: " + closed(stalled));
        assertEquals(closed(stalled), metric("Evictions"));
    }

    @Test
    void slowClientsWaitForEachOtherAndNoneIsClosed() {
        byte[] request = largeRequest();
        List<WireClient> slow = connect(8, new byte[0]);
        for (int at = 0; at < request.length; at += 10_000) {
            byte[] piece = Arrays.copyOfRange(request, at, Math.min(request.length, at + 10_000));
            slow.forEach(each -> each.sendRaw(piece));
            cluster.runFor(Duration.ofMillis(500));
            assertTrue(metric("Used") <= BUDGET_BYTES * shards());
        }
        slow.forEach(WireClient::receiveFrame);
        assertTrue(node.metrics().get("kafka.server:type=socket-server-metrics.MemoryPoolDepletedTimeTotal") > 0
                || shards() > 1);
    }

    @Test
    void aFrameHasADeadlineThatSingleBytesDoNotExtend() {
        restartWith("seedlog.request.receive.timeout.ms", "5000");
        WireClient trickling = connect(1, start(100)).get(0);
        WireClient slow = connect(1, start(100)).get(0);
        for (int second = 0; second < 10; second++) {
            trickling.sendRaw(new byte[1]);
            slow.sendRaw(new byte[2_000]);
            cluster.runFor(Duration.ofSeconds(1));
        }
        assertTrue(trickling.isClosed());
        assertFalse(slow.isClosed());
        assertFalse(client.isClosed(), "a connection between requests has no such deadline");
    }

    @Test
    void unreadResponsesHaveADeadline() {
        restartWith("seedlog.response.send.timeout.ms", "5000", "queued.max.request.bytes", "100000000");
        double before = metric("Used");
        WireClient deaf = neverReading(describeBroker(1), 40);
        cluster.runFor(Duration.ofSeconds(3));
        assertTrue(metric("Used") > before + 100_000);
        cluster.runFor(Duration.ofSeconds(4));
        assertEquals(before, metric("Used"));
        deaf.resumeReads();
        deaf.awaitClosed();
    }

    @Test
    void clientsThatNeverReadAreEvicted() {
        for (int i = 0; i < 3 * shards(); i++) {
            neverReading(describeBroker(1), 40);
            cluster.runFor(Duration.ofMillis(100));
            assertTrue(metric("Available") > 0, "the shards stay within their budgets");
            // The usage includes the responses that are in transit from the control loop.
            assertTrue(metric("Used") <= BUDGET_BYTES * shards() + BUDGET_BYTES / 2);
        }
        assertIsServedInPieces(client);
        assertTrue(metric("Evictions") > 0);
    }

    @Test
    void responsesBehindAWaitingRequestAreCharged() {
        createTopic("t", 1);
        WireClient hoarding = node.connect();
        double before = metric("Used");
        hoarding.send(Api.FETCH, DataPath.FETCH_VERSION, waitingFetch().build());
        for (int i = 0; i < 20; i++) {
            hoarding.send(Api.DESCRIBE_CONFIGS, 4, describeBroker(1));
        }
        cluster.runFor(Duration.ofSeconds(1));
        assertTrue(metric("Used") > before + 50_000, "used: " + metric("Used"));
        assertIsServedInPieces(client);
    }

    @Test
    void aSmallFrameThatDecodesIntoManyObjectsIsRejected() {
        client.send(Api.LIST_GROUPS, 4,
                ListGroupsRequest.builder().statesFilter(Collections.nCopies(2_000, "")).build());
        client.awaitClosed();
        assertFalse(client.hasResponse());
    }

    @Test
    void aSmallRequestForAHugeResponseGetsAPartOfIt() {
        List<DescribeConfigsResponse.DescribeConfigsResult> results = client.call(Api.DESCRIBE_CONFIGS, 1,
                describeBroker(100).toBuilder().includeDocumentation(false).build(),
                DescribeConfigsResponse::read).results();
        assertEquals(0, results.get(0).errorCode());
        assertEquals(ErrorCode.MESSAGE_TOO_LARGE.code(), results.get(99).errorCode());
    }

    @Test
    void aResponseThatRepeatsStoredTextEndsItsConnection() {
        createTopic("t", 1);
        OffsetCommitRequest commit = OffsetCommitRequest.builder().groupId("g").topics(List.of(
                OffsetCommitRequest.OffsetCommitRequestTopic.builder().name("t").partitions(List.of(
                        OffsetCommitRequest.OffsetCommitRequestPartition.builder().committedMetadata("m".repeat(4_000))
                                .build()))
                        .build()))
                .build();
        client.call(Api.FIND_COORDINATOR, 1, FindCoordinatorRequest.builder().key("g").build(),
                FindCoordinatorResponse::read);
        cluster.runFor(Duration.ofSeconds(1));
        client.call(Api.OFFSET_COMMIT, 8, commit, OffsetCommitResponse::read);
        client.send(Api.OFFSET_FETCH, 7, OffsetFetchRequest.builder().groupId("g").topics(List.of(
                OffsetFetchRequest.OffsetFetchRequestTopic.builder().name("t")
                        .partitionIndexes(Collections.nCopies(100, 0)).build()))
                .build());
        client.awaitClosed();
        assertFalse(client.hasResponse());
    }

    @Test
    void aTopicThatIsNamedInManyWaysIsDescribedOnce() {
        Uuid id = createTopic("t", 1);
        List<MetadataRequest.MetadataRequestTopic> topics = IntStream.range(0, 10)
                .mapToObj(
                        number -> MetadataRequest.MetadataRequestTopic.builder().topicId(id).name("n" + number).build())
                .toList();
        assertEquals(1, client.call(Api.METADATA, 12, MetadataRequest.builder().topics(topics).build(),
                MetadataResponse::read).topics().size());
    }

    @Test
    void fetchSessionsAreEvictedAndExpire() {
        restartWith("connections.max.idle.ms", "10000");
        FetchRequest request = DataPath.fetchRequest("unknown", IntStream.range(0, 200)
                .mapToObj(partition -> DataPath.from(partition, 0)).toArray(FetchRequest.FetchPartition[]::new))
                .sessionEpoch(0).build();
        for (int i = 0; i < 20; i++) {
            node.connect().call(Api.FETCH, 12, request, FetchResponse::read);
        }
        String sessions = "kafka.server:type=FetchSessionCache,name=NumIncrementalFetchSessions";
        assertTrue(node.metrics().get(sessions) > 0 && node.metrics().get(sessions) < 10 * shards());
        cluster.runFor(Duration.ofSeconds(20));
        assertEquals(0, node.metrics().get(sessions));
    }

    @Test
    void aFollowerIsNotEvictedForClients() {
        createTopic("t", 1);
        WireClient follower = node.connect();
        follower.call(Api.FETCH, 12, waitingFetch().maxWaitMs(0).replicaId(7).build(), FetchResponse::read);
        follower.sendRaw(start(150_000));
        connect(4, start(20_000));
        assertIsServedInPieces(client);
        assertTrue(metric("Evictions") > 0);
        assertFalse(follower.isClosed());
    }

    @Test
    void aNodeIsRecognizedByItsHandshake() {
        WireClient peer = node.connect();
        peer.call(Api.API_VERSIONS, 3, ApiVersionsRequest.builder().clientSoftwareName(PeerChannel.SOFTWARE_NAME)
                .clientSoftwareVersion("1").build(), ApiVersionsResponse::read);
        peer.sendRaw(start(150_000));
        connect(4, start(20_000));
        assertIsServedInPieces(client);
        assertTrue(metric("Evictions") > 0);
        assertFalse(peer.isClosed());
    }

    @Test
    void longPollsThatFillTheBudgetReturnEarlyAndNoneIsClosed() {
        createTopic("t", 100);
        FetchRequest poll = DataPath.fetchRequest("t", IntStream.range(0, 100)
                .mapToObj(partition -> DataPath.from(partition, 0)).toArray(FetchRequest.FetchPartition[]::new))
                .minBytes(1).maxWaitMs(Integer.MAX_VALUE).build();
        List<WireClient> consumers = connect(30, WireClient.frame(Api.FETCH, 12, 1, poll));
        assertIsServedInPieces(client);
        assertEquals(0, closed(consumers));
        WireClient served = consumers.stream().filter(WireClient::hasResponse).findFirst().orElseThrow();
        assertEquals(500, ByteBuffer.wrap(served.receiveFrame()).getInt(Integer.BYTES + 1), "the throttle time");
    }

    @Test
    void aConnectionHasOneLargeOffsetCommitAtATime() {
        restartWith("seedlog.fsync.acks", "true");
        createTopic("t", 100);
        cluster.coordinatorOf("g");
        cluster.runFor(Duration.ofSeconds(1));
        var offsets = OffsetCommitRequest.OffsetCommitRequestTopic.builder().name("t")
                .partitions(IntStream.range(0, 100)
                        .mapToObj(index -> OffsetCommitRequest.OffsetCommitRequestPartition.builder()
                                .partitionIndex(index).build())
                        .toList());
        var commit = OffsetCommitRequest.builder().groupId("g").topics(List.of(offsets.build())).build();
        node.stickDisk();
        client.send(Api.OFFSET_COMMIT, 8, commit);
        cluster.runFor(Duration.ofMillis(50));
        double oneCommitBytes = metric("UsedByRequests");
        client.send(Api.OFFSET_COMMIT, 8, commit);
        cluster.runFor(Duration.ofMillis(50));
        assertFalse(client.hasResponse());
        assertEquals(oneCommitBytes, metric("UsedByRequests"));
        node.unstickDisk();
        client.receiveFrame();
        client.receiveFrame();
    }

    @Test
    void allMemoryOfRequestsIsReturned() {
        createTopic("t", 3);
        client.call(Api.DESCRIBE_CONFIGS, 4, describeBroker(1), DescribeConfigsResponse::read);
        for (int partition = 0; partition < 3; partition++) {
            DataPath.produce(client, "t", partition, DataPath.batch(100));
        }
        assertIsServedInPieces(client);
        assertEquals(0, metric("UsedByRequests"));
    }

    private double metric(String name) {
        return node.metrics().get(METRIC + name);
    }

    private static FetchRequest.Builder waitingFetch() {
        return DataPath.fetchRequest("t", DataPath.from(0, 0)).minBytes(1).maxWaitMs(Integer.MAX_VALUE);
    }

    private static DescribeConfigsRequest describeBroker(int times) {
        return DescribeConfigsRequest.builder().includeDocumentation(true).resources(Collections.nCopies(times,
                DescribeConfigsRequest.DescribeConfigsResource.builder().resourceType(ConfigResource.BROKER)
                        .resourceName("1").configurationKeys(null).build()))
                .build();
    }

    /** The first bytes of a frame of the largest size. */
    private static byte[] start(int bytes) {
        return ByteBuffer.allocate(Integer.BYTES + bytes).putInt(MAX_FRAME_BYTES).array();
    }

    /** A valid request with ignored bytes after it. */
    private static byte[] largeRequest() {
        byte[] request = WireClient.frame(Api.API_VERSIONS, 0, 1, ApiVersionsRequest.builder().build());
        return ByteBuffer.wrap(Arrays.copyOf(request, Integer.BYTES + MAX_FRAME_BYTES)).putInt(MAX_FRAME_BYTES).array();
    }

    private List<WireClient> connect(int count, byte[] firstBytes) {
        List<WireClient> all = new ArrayList<>();
        for (int i = 0; i < count * shards(); i++) {
            all.add(node.connect());
            all.get(i).sendRaw(firstBytes);
        }
        cluster.runFor(Duration.ofMillis(100));
        return all;
    }

    private WireClient neverReading(DescribeConfigsRequest request, int times) {
        WireClient deaf = node.connect();
        deaf.pauseReads();
        for (int i = 0; i < times; i++) {
            deaf.send(Api.DESCRIBE_CONFIGS, 4, request);
        }
        return deaf;
    }

    private static long closed(List<WireClient> clients) {
        return clients.stream().filter(WireClient::isClosed).count();
    }

    private void assertIsServedInPieces(WireClient client) {
        byte[] request = largeRequest();
        client.sendRaw(Arrays.copyOf(request, 30));
        cluster.runFor(Duration.ofMillis(10));
        client.sendRaw(Arrays.copyOfRange(request, 30, request.length));
        cluster.runFor(Duration.ofSeconds(3));
        assertTrue(client.hasResponse(), "the request is served long before any deadline");
        client.receiveFrame();
    }
}
