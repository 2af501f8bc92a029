package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.sim.workload.hostile.ZstdBomb;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.specs.broker.UsedHeap;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.GetTelemetrySubscriptionsRequest;
import dev.seedlog.wire.message.GetTelemetrySubscriptionsResponse;
import dev.seedlog.wire.message.JoinGroupRequest;
import dev.seedlog.wire.message.JoinGroupResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No account is charged for a closed connection, so the node must not keep its memory. */
class DepartedClientsTest extends SingleNodeTest {

    private static final int MAX_KEPT_BYTES = 16_000_000;
    private static final int LONG_MS = 600_000;

    @Test
    void telemetryDoesNotKeepClosedConnections() {
        String name = "a".repeat(32_000);
        assertKeepsLittle(500, client -> {
            client.call(Api.API_VERSIONS, 3, ApiVersionsRequest.builder().clientSoftwareName(name)
                    .clientSoftwareVersion(name).build(), ApiVersionsResponse::read);
            client.call(Api.GET_TELEMETRY_SUBSCRIPTIONS, 0, GetTelemetrySubscriptionsRequest.builder().build(),
                    GetTelemetrySubscriptionsResponse::read);
        });
    }

    @Test
    void aRebalanceDoesNotKeepTheRequestsOfClosedConnections() {
        client.call(Api.FIND_COORDINATOR, 2, FindCoordinatorRequest.builder().key("g").build(),
                FindCoordinatorResponse::read);
        cluster.runFor(Duration.ofSeconds(2));
        client.call(Api.JOIN_GROUP, 6, join("slow").build(), JoinGroupResponse::read);
        List<UnknownTaggedField> large = List.of(new UnknownTaggedField(99, BufferSlice.of(new byte[1_000_000])));
        int[] members = {0};
        assertKeepsLittle(32, client -> {
            client.send(Api.JOIN_GROUP, 6, join("member" + members[0]++).unknownTaggedFields(large).build());
            cluster.runFor(Duration.ofMillis(500));
        });
    }

    @Test
    void aFetchSessionDoesNotKeepUnknownFields() {
        FetchRequest.FetchPartition large = DataPath.from(0, 0).toBuilder()
                .unknownTaggedFields(List.of(new UnknownTaggedField(99, BufferSlice.of(new byte[1_000_000])))).build();
        assertKeepsLittle(32, client -> assertNotEquals(0, client.call(Api.FETCH, 12,
                fetch(List.of(large)).sessionEpoch(0).build(), FetchResponse::read).sessionId()));
    }

    /** A partition only removes finished fetches when they outnumber those that wait. */
    @Test
    void aPartitionDoesNotKeepFinishedFetches() {
        createTopic("t", 300);
        List<FetchRequest.FetchPartition> all = IntStream.range(0, 300).mapToObj(i -> DataPath.from(i, 0)).toList();
        for (int i = 0; i < 60; i++) {
            WireClient waiting = node.connect();
            for (int j = 0; j < 10; j++) {
                waiting.send(Api.FETCH, 12, fetch(all.subList(0, 1)).maxWaitMs(LONG_MS).build());
            }
        }
        cluster.runFor(Duration.ofSeconds(1));
        assertKeepsLittle(400, client -> client.call(Api.FETCH, 12, fetch(all).maxWaitMs(1).build(),
                FetchResponse::read));
    }

    @Test
    void aSearchByTimestampDoesNotKeepItsCopyOfALargeBatch() {
        createTopic("t", 1, "max.message.bytes", "30000000");
        assertEquals(0, DataPath.produce(client, "t", 0,
                DataPath.bytes(Batches.at(DataPath.NOW).records(1, 20_000_000))).errorCode());
        cluster.runFor(Duration.ofSeconds(1));
        assertKeepsLittle(1, client -> assertEquals(0, DataPath.listOffset(client, 7, "t", DataPath.NOW).offset()));
    }

    private static FetchRequest.Builder fetch(List<FetchRequest.FetchPartition> partitions) {
        return FetchRequest.builder().minBytes(1).maxBytes(1_000).sessionEpoch(-1)
                .topics(List.of(FetchRequest.FetchTopic.builder().topic("t").partitions(partitions).build()));
    }

    private static JoinGroupRequest.Builder join(String instanceId) {
        return JoinGroupRequest.builder().groupId("g").sessionTimeoutMs(LONG_MS).rebalanceTimeoutMs(LONG_MS)
                .memberId("").groupInstanceId(instanceId).protocolType("any").protocols(List.of(
                        JoinGroupRequest.JoinGroupRequestProtocol.builder().name("range").metadata(BufferSlice.EMPTY)
                                .build()));
    }

    private void assertKeepsLittle(int clients, Consumer<WireClient> visit) {
        long before = UsedHeap.bytes();
        for (int i = 0; i < clients; i++) {
            WireClient client = node.connect();
            visit.accept(client);
            client.close();
        }
        cluster.runFor(Duration.ofSeconds(1));
        long keptBytes = UsedHeap.bytes() - before;
        assertTrue(keptBytes < MAX_KEPT_BYTES, keptBytes + " bytes are kept");
    }

    @Test
    void aProducerWithoutAcknowledgementsMayDisconnectWhileItsBatchIsValidated() {
        createTopic("t", 1);
        WireClient producer = node.connect();
        try (Codecs codecs = new Codecs(CodecInstances.pureJava())) {
            producer.send(Api.PRODUCE, DataPath.PRODUCE_VERSION, DataPath.produceRequest("t", Uuid.ZERO, 0, (short) 0,
                    ZstdBomb.batch(codecs, DataPath.NOW, 21, 30)));
        }
        cluster.world().faults().force("turn.slow", 1_000);
        producer.close();
        cluster.runFor(Duration.ofSeconds(5));
        assertEquals(1, DataPath.listOffset(client, 7, "t", -1).offset());
    }
}
