package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.QuotaChargedField;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse;
import dev.seedlog.wire.message.AlterClientQuotasRequest;
import dev.seedlog.wire.message.AlterClientQuotasResponse;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.DescribeClientQuotasRequest;
import dev.seedlog.wire.message.DescribeClientQuotasResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.OffsetForLeaderEpochRequest;
import dev.seedlog.wire.message.OffsetForLeaderEpochResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Client quotas: they are validated, described, and limit clients while they work. */
class ClientQuotasTest extends SingleNodeTest {

    private static final int BATCH_RECORDS = 1_000;
    private static final String CLIENT_ID = "test";

    @Test
    void aProducerAboveItsQuotaIsThrottledAndMuted() {
        createTopic("t", 1);
        alter("client-id", CLIENT_ID, "producer_byte_rate", 1_000);
        assertEquals(0, produce(client).throttleTimeMs(), "the quota of the last windows is available");
        int throttledMs = produce(client).throttleTimeMs();
        assertTrue(throttledMs > 1_000, () -> throttledMs + " ms");
        client.send(Api.PRODUCE, DataPath.PRODUCE_VERSION, request());
        cluster.runFor(Duration.ofMillis(throttledMs - 100));
        assertFalse(client.hasResponse(), "the connection is muted");
        cluster.runFor(Duration.ofMillis(200));
        assertTrue(client.hasResponse());
    }

    @Test
    void aConsumerThatReconnectsGetsNoRecordsUntilItsDebtIsPaid() {
        createTopic("t", 1);
        produce(client);
        alter("client-id", CLIENT_ID, "consumer_byte_rate", 100);
        int throttledMs = DataPath.fetch(client, DataPath.fetchRequest("t", DataPath.from(0, 0))).throttleTimeMs();
        cluster.runFor(Duration.ofSeconds(1));

        WireClient again = node.connect();
        FetchResponse empty = DataPath.fetch(again, DataPath.fetchRequest("t", DataPath.from(0, 0)));
        assertEquals(List.of(), empty.responses());
        assertEquals(throttledMs - 1_000, empty.throttleTimeMs(), 500);
        cluster.runFor(Duration.ofMillis(empty.throttleTimeMs()));
        assertEquals(1, DataPath.fetch(again, DataPath.fetchRequest("t", DataPath.from(0, 0))).responses().size());
    }

    @Test
    void aProducerThatReconnectsWaitsForItsDebt() {
        createTopic("t", 1);
        alter("client-id", CLIENT_ID, "producer_byte_rate", 100);
        int throttledMs = produce(client).throttleTimeMs();
        cluster.runFor(Duration.ofSeconds(1));

        WireClient again = node.connect();
        again.send(Api.PRODUCE, DataPath.PRODUCE_VERSION, request());
        again.send(Api.PRODUCE, DataPath.PRODUCE_VERSION,
                DataPath.produceRequest("t", Uuid.ZERO, 0, DataPath.ALL, DataPath.batch(1)));
        cluster.runFor(Duration.ofMillis(throttledMs - 2_000));
        assertFalse(again.hasResponse());
        for (int request = 1; request <= 2; request++) {
            cluster.runFor(Duration.ofMillis(throttledMs + 20_000));
            assertEquals(request * BATCH_RECORDS, again.receive(Api.PRODUCE, DataPath.PRODUCE_VERSION,
                    ProduceResponse::read).responses().get(0).partitionResponses().get(0).baseOffset(), "in order");
        }
    }

    private void addInterBrokerListener() {
        String listeners = "CLIENTS://broker:9092,NODES://broker:9094";
        restartWith("listeners", listeners + ",CONTROLLER://broker:9093", "advertised.listeners", listeners,
                "listener.security.protocol.map", "CLIENTS:PLAINTEXT,NODES:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "inter.broker.listener.name", "NODES");
    }

    @Test
    void aClientCannotClaimToBeAFollowerOnAClientListener() {
        addInterBrokerListener();
        alter("client-id", CLIENT_ID, "request_percentage", 0.01);

        assertTrue(IntStream.range(0, 1_000).anyMatch(i -> listOffsets(client, 7).throttleTimeMs() > 0));
        assertTrue(IntStream.range(0, 1_000).anyMatch(i -> client.call(Api.OFFSET_FOR_LEADER_EPOCH, 4,
                OffsetForLeaderEpochRequest.builder().replicaId(7).build(), OffsetForLeaderEpochResponse::read)
                .throttleTimeMs() > 0));
    }

    @Test
    void aProducerCannotClaimToBeChargedAlreadyOnAClientListener() {
        addInterBrokerListener();
        createTopic("t", 1);
        alter("client-id", CLIENT_ID, "producer_byte_rate", 100);

        ProduceRequest charged =
                request().toBuilder().unknownTaggedFields(Extension.fields(new QuotaChargedField())).build();
        assertTrue(client.call(Api.PRODUCE, 12, charged, ProduceResponse::read).throttleTimeMs() > 0);
    }

    @Test
    void quotasChangeWhileClientsWork() {
        createTopic("t", 1);
        WireClient operator = node.connect();
        alter(operator, "client-id", CLIENT_ID, "producer_byte_rate", 1_000.0);
        produce(client);
        assertTrue(produce(client).throttleTimeMs() > 0);
        alter(operator, "client-id", CLIENT_ID, "producer_byte_rate", 1_000_000.0);
        assertTrue(produce(client).throttleTimeMs() < 100, "the higher rate shortens the throttle time");
        alter(operator, "client-id", CLIENT_ID, "producer_byte_rate", 500.0);
        assertTrue(produce(client).throttleTimeMs() > 0);
        alter(operator, "client-id", CLIENT_ID, "producer_byte_rate", null);
        assertEquals(0, produce(client).throttleTimeMs());
        assertEquals(Map.of(), describe(operator));
    }

    @Test
    void consumersAreThrottledAndFollowersAreExempt() {
        createTopic("t", 1);
        for (int i = 0; i < 20; i++) {
            produce(client);
        }
        alter("user", "ANONYMOUS", "consumer_byte_rate", 1_000);
        FetchResponse first = DataPath.fetch(client, DataPath.fetchRequest("t", DataPath.from(0, 0)));
        int bytes = DataPath.partitions(first).get(0).records().sizeBytes();
        assertTrue(bytes <= 10_000 && bytes > 0, () -> bytes + " bytes");
        FetchResponse second = DataPath.fetch(client, DataPath.fetchRequest("t", DataPath.from(0, 2)));
        assertTrue(second.throttleTimeMs() > 0, second::toString);
        FetchResponse ofFollower = DataPath.fetch(node.connect(), DataPath.fetchRequest("t", DataPath.from(0, 0))
                .replicaState(FetchRequest.ReplicaState.builder().build()).replicaId(7));
        assertEquals(0, ofFollower.throttleTimeMs());
    }

    @Test
    void theTimeOfRequestsIsLimitedToo() {
        alter("client-id", CLIENT_ID, "request_percentage", 0.01);
        int throttled = 0;
        for (int i = 0; i < 1_000 && throttled == 0; i++) {
            throttled = client.call(Api.METADATA, 12, MetadataRequest.builder().topics(List.of()).build(),
                    MetadataResponse::read).throttleTimeMs();
        }
        assertTrue(throttled > 0);
        assertTrue(throttled <= 1_000, "no longer than a window");
        WireClient next = node.connect();
        assertEquals(0, listOffsets(next, 7).throttleTimeMs(), "a follower also fetches with this connection");
        assertEquals(0, next.call(Api.ADD_PARTITIONS_TO_TXN, 5, AddPartitionsToTxnRequest.builder().transactions(
                List.of(AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction.builder().transactionalId("id")
                        .build()))
                .build(), AddPartitionsToTxnResponse::read).throttleTimeMs(), "of a leader");
        assertTrue(listOffsets(next, -1).throttleTimeMs() > 0);
    }

    private static ListOffsetsResponse listOffsets(WireClient from, int replicaId) {
        return from.call(Api.LIST_OFFSETS, 7, ListOffsetsRequest.builder().replicaId(replicaId).build(),
                ListOffsetsResponse::read);
    }

    /** quota.window.num and quota.window.size.seconds */
    @Test
    void quotaWindowsLimitBursts() {
        createTopic("t", 1);
        alter("client-id", null, "producer_byte_rate", 1_000);
        restartWith("quota.window.num", "2", "quota.window.size.seconds", "1");
        int size = request().sizeBytes((short) DataPath.PRODUCE_VERSION);
        int shortMs = produce(client).throttleTimeMs();
        assertTrue(shortMs > size - 2_000 && shortMs < size, () -> shortMs + " ms for " + size + " bytes");
        restartWith("quota.window.num", "2", "quota.window.size.seconds", "60");
        assertEquals(0, produce(client).throttleTimeMs());
    }

    @Test
    void controllerListenersEnforceTheConnectionRateOfAnAddress() {
        restartWith("quota.window.num", "2");
        alter("ip", null, "connection_creation_rate", 2);
        List<WireClient> all = IntStream.range(0, 8).mapToObj(i -> cluster.connect(node.controllerAddress())).toList();
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(3, all.stream().filter(each -> !each.isClosed()).count());
    }

    @Test
    void anAddressAboveItsConnectionRateIsRejected() {
        restartWith("quota.window.num", "2", "quota.window.size.seconds", "1");
        WireClient operator = client;
        alter("ip", null, "connection_creation_rate", 2);
        int open = 0;
        for (int i = 0; i < 8; i++) {
            WireClient next = node.connect();
            cluster.runFor(Duration.ofMillis(10));
            open += next.isClosed() ? 0 : 1;
            next.send(Api.API_VERSIONS, 0, ApiVersionsRequest.builder().build());
            cluster.runFor(Duration.ofMillis(10));
            open -= next.hasResponse() ? 0 : 1;
        }
        assertEquals(3, open);
        cluster.runFor(Duration.ofMillis(1_000));
        assertTrue(node.metrics().get("kafka.server:type=socket-server-metrics,listener=PLAINTEXT"
                + ".ip-connection-accept-throttle-time") > 0);
        alter(operator, "ip", null, "connection_creation_rate", null);
        assertEquals(0, produceTo(node.connect()));
    }

    private int produceTo(WireClient from) {
        createTopic("t", 1);
        return produce(from).throttleTimeMs();
    }

    /** controller.quota.window.num and controller.quota.window.size.seconds */
    @Test
    void partitionsAreCreatedAndDeletedWithinTheRate() {
        restartWith("controller.quota.window.num", "2", "controller.quota.window.size.seconds", "3");
        alter("client-id", CLIENT_ID, "controller_mutation_rate", 1);
        assertEquals(0, create("a", 7, 7).topics().get(0).errorCode(), "the quota of six partitions was saved");
        CreateTopicsResponse rejected = create("b", 1, 7);
        assertEquals(ErrorCode.THROTTLING_QUOTA_EXCEEDED.code(), rejected.topics().get(0).errorCode());
        assertTrue(rejected.throttleTimeMs() > 500 && rejected.throttleTimeMs() <= 1_000, rejected::toString);
        CreateTopicsResponse older = create("c", 2, 5);
        assertEquals(0, older.topics().get(0).errorCode(), "older clients only get a throttle time");
        assertTrue(older.throttleTimeMs() > 1_000, older::toString);
        assertEquals(0, create("d", 1, 7).topics().get(0).errorCode(), "the connection was muted");
    }

    /** Only the placement finds that brokers are missing. It is costly, and rejected topics have no limit. */
    @Test
    void partitionsAboveTheRateAreNotPlaced() {
        alter("client-id", CLIENT_ID, "controller_mutation_rate", 1);
        assertEquals(0, create("a", 20, 7).topics().get(0).errorCode());
        assertEquals(ErrorCode.THROTTLING_QUOTA_EXCEEDED.code(), node.connect().call(Api.CREATE_TOPICS, 7,
                CreateTopicsRequest.builder().topics(List.of(CreateTopicsRequest.CreatableTopic.builder().name("b")
                        .numPartitions(1).replicationFactor((short) 2).build())).timeoutMs(1_000).build(),
                CreateTopicsResponse::read).topics().get(0).errorCode());
    }

    @Test
    void clientsWithQuotasShowInTheMetrics() {
        createTopic("t", 1);
        for (String key : List.of("producer_byte_rate", "consumer_byte_rate", "controller_mutation_rate")) {
            alter("client-id", CLIENT_ID, key, 1);
        }
        alter("user", "ANONYMOUS", "request_percentage", 0.000_001);
        int throttledMs = produce(client).throttleTimeMs();
        DataPath.fetch(node.connect(), DataPath.fetchRequest("t", DataPath.from(0, 0)));
        create(node.connect(), "other", 3, 7);
        Map<String, Double> metrics = node.metrics();
        assertEquals(throttledMs, metrics.get("kafka.server:type=Produce,client-id=test.throttle-time"));
        for (String name : List.of("Produce,client-id=test.byte-rate", "Fetch,client-id=test.byte-rate",
                "Fetch,client-id=test.throttle-time", "Request,user=ANONYMOUS.request-time",
                "Request,user=ANONYMOUS.throttle-time", "ControllerMutation,client-id=test.mutation-rate",
                "ControllerMutation,client-id=test.tokens")) {
            assertTrue(metrics.getOrDefault("kafka.server:type=" + name, 0.0) > 0, () -> name + " in " + metrics);
        }
        cluster.runFor(Duration.ofSeconds(60));
        assertEquals(List.of(), node.metrics().keySet().stream().filter(name -> name.contains("ControllerMutation"))
                .toList(), "an idle client is not reported");
    }

    private CreateTopicsResponse create(String topic, int partitions, int version) {
        return create(client, topic, partitions, version);
    }

    private static CreateTopicsResponse create(WireClient from, String topic, int partitions, int version) {
        return from.call(Api.CREATE_TOPICS, version, CreateTopicsRequest.builder().timeoutMs(30_000)
                .topics(List.of(CreateTopicsRequest.CreatableTopic.builder().name(topic).numPartitions(partitions)
                        .replicationFactor((short) 1).build()))
                .build(), CreateTopicsResponse::read);
    }

    @Test
    void impossibleQuotasAreRejected() {
        assertRejected("client-id", "a", "producer_byte_rate", 0.0);
        assertRejected("client-id", "a", "producer_byte_rate", -1.0);
        assertRejected("client-id", "a", "producer_byte_rate", Double.NaN);
        assertRejected("client-id", "a", "producer_byte_rate", 1.5);
        assertRejected("client-id", "a", "connection_creation_rate", 1.0);
        assertRejected("client-id", "", "producer_byte_rate", 1.0);
        assertRejected("ip", "10.0.0.1", "producer_byte_rate", 1.0);
        assertRejected("ip", "no address", "connection_creation_rate", 1.0);
        assertRejected("ip", "10.0.0.1", "connection_creation_rate", 3e9);
        assertRejected("group", "g", "producer_byte_rate", 1.0);
        assertEquals(Map.of(), describe(client));
    }

    private void assertRejected(String type, String name, String key, Double value) {
        assertEquals(ErrorCode.INVALID_REQUEST.code(), change(client, type, name, key, value).errorCode());
    }

    private static ProduceRequest request() {
        return DataPath.produceRequest("t", Uuid.ZERO, 0, DataPath.ALL, DataPath.batch(BATCH_RECORDS));
    }

    private static ProduceResponse produce(WireClient from) {
        ProduceResponse response = from.call(Api.PRODUCE, DataPath.PRODUCE_VERSION, request(), ProduceResponse::read);
        assertEquals(0, DataPath.only(response).errorCode());
        return response;
    }

    private void alter(String type, String name, String key, double value) {
        alter(client, type, name, key, value);
    }

    private static void alter(WireClient operator, String type, String name, String key, Double value) {
        AlterClientQuotasResponse.EntryData result = change(operator, type, name, key, value);
        assertEquals(0, result.errorCode(), result.errorMessage());
    }

    private static AlterClientQuotasResponse.EntryData change(WireClient operator, String type, String name,
            String key, Double value) {
        return operator.call(Api.ALTER_CLIENT_QUOTAS, 1, AlterClientQuotasRequest.builder().entries(List.of(
                AlterClientQuotasRequest.EntryData.builder().entity(List.of(
                        AlterClientQuotasRequest.EntityData.builder().entityType(type).entityName(name).build()))
                        .ops(List.of(AlterClientQuotasRequest.OpData.builder().key(key).remove(value == null)
                                .value(value == null ? 0 : value).build()))
                        .build()))
                .build(),
                AlterClientQuotasResponse::read).entries().get(0);
    }

    private static Map<String, Double> describe(WireClient operator) {
        DescribeClientQuotasResponse response = operator.call(Api.DESCRIBE_CLIENT_QUOTAS, 1,
                DescribeClientQuotasRequest.builder().build(), DescribeClientQuotasResponse::read);
        Map<String, Double> all = new TreeMap<>();
        for (DescribeClientQuotasResponse.EntryData entry : new ArrayList<>(response.entries())) {
            entry.values().forEach(value -> all.put(entry.entity() + " " + value.key(), value.value()));
        }
        return all;
    }
}
