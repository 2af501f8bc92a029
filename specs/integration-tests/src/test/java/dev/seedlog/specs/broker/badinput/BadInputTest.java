package dev.seedlog.specs.broker.badinput;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.ClusterNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.MetadataResponse;
import dev.seedlog.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Invalid requests get a clear error, or their connection is closed. The node stays up, serves the next client, and
 * keeps all acknowledged records. Runs in both worlds.
 */
abstract class BadInputTest {

    private static final String TOPIC = "orders";
    private static final Duration SILENCE = Duration.ofMillis(5);

    private final List<Long> acknowledged = new ArrayList<>();
    private ClusterDriver cluster;
    private ClusterNode node;
    private WireClient client;

    /** Starts a cluster of one node. */
    abstract ClusterDriver startCluster();

    @BeforeEach
    void acknowledgeSomething() {
        cluster = startCluster();
        cluster.createTopic(TOPIC, 1, 1);
        node = cluster.node(1);
        client = cluster.connect(node.address());
        assertServesANewClient("the first record");
    }

    /** After all invalid requests and a kill, exactly the acknowledged records exist. */
    @AfterEach
    void nothingAcknowledgedIsLost() {
        try (ClusterDriver closed = cluster) {
            assertEquals(acknowledged,
                    DataPath.baseOffsets(DataPath.fetch(cluster.connect(node.address()), TOPIC, 0, 0)));
            node.kill().restart();
            assertEquals(acknowledged,
                    DataPath.baseOffsets(DataPath.fetch(cluster.connect(node.address()), TOPIC, 0, 0)));
        }
    }

    @Test
    void framesOfIllegalSizesEndTheirConnection() {
        BadBytes.frameSizes().forEach(this::assertSurvives);
    }

    @Test
    void randomBytesDoNoHarm() {
        BadBytes.notTheProtocol().forEach(this::assertSurvives);
    }

    @Test
    void unknownApisAndVersionsEndTheirConnection() {
        BadBytes.unknownApisAndVersions().forEach(this::assertSurvives);
    }

    @Test
    void cutRequestsEndTheirConnection() {
        BadBytes.cutRequests().forEach(this::assertSurvives);
    }

    @Test
    void additionalBytesOfAFrameAreIgnored() {
        for (BadBytes request : BadBytes.longRequests()) {
            WireClient client = cluster.connect(node.address());
            for (int i = 0; i < 2; i++) {
                client.sendRaw(request.bytes());
                assertEquals(1, ByteBuffer.wrap(client.receiveFrame()).getInt(), request.name());
            }
            client.close();
        }
    }

    @Test
    void badBatchesAreRejectedWithTheProtocolsError() {
        for (BadBatch bad : BadBatch.all()) {
            for (int version : new int[] {3, 7, DataPath.PRODUCE_VERSION}) {
                assertRejected(bad, version);
            }
        }
    }

    @Tag("slow")
    @Test
    void decompressionBombsAreRejected() {
        for (BadBatch bad : BadBatch.bombs()) {
            assertRejected(bad, DataPath.PRODUCE_VERSION);
        }
    }

    @Test
    void overlappingSequencesAreRejectedAndTheProducerContinues() {
        assertEquals(0, produceIdempotent(0, 5).errorCode());
        for (int[] overlap : new int[][] {{3, 5}, {0, 4}, {1, 5}, {4, 2}, {9, 1}, {Integer.MAX_VALUE, 1}}) {
            assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER.code(),
                    produceIdempotent(overlap[0], overlap[1]).errorCode(), "from " + overlap[0]);
        }
        assertEquals(0, produceIdempotent(5, 5).errorCode());
        assertServesANewClient("overlapping sequences");
    }

    @Test
    void illegalTopicNamesAreRejectedEverywhere() {
        for (String name : List.of("", ".", "..", "a b", "a/b", "../../etc", "a\u0000b", "ü", "a,b", "x".repeat(250),
                "\uD83D\uDE00", "a\\b", "a:b", "a\nb", "*", "%2e")) {
            assertEquals(ErrorCode.INVALID_TOPIC_EXCEPTION.code(), create(name), "creating '" + name + "'");
            assertEquals(ErrorCode.INVALID_TOPIC_EXCEPTION.code(), describe(name), "describing '" + name + "'");
            assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code(),
                    DataPath.produce(client, name, 0, DataPath.batch(1)).errorCode(), "writing to '" + name + "'");
        }
        assertServesANewClient("illegal topic names");
    }

    private void assertSurvives(BadBytes bad) {
        WireClient client = cluster.connect(node.address());
        client.sendRaw(bad.bytes());
        if (bad.closes()) {
            client.awaitClosed();
        } else {
            cluster.runFor(SILENCE);
            client.close();
        }
        assertServesANewClient(bad.name());
    }

    private void assertRejected(BadBatch bad, int version) {
        ProduceResponse.PartitionProduceResponse response = DataPath.only(client.call(Api.PRODUCE, version,
                DataPath.produceRequest(TOPIC, Uuid.ZERO, 0, DataPath.ALL, bad.records()), ProduceResponse::read));
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        assertTrue(bad.errors().contains(error), () -> bad.name() + " in version " + version + " gets "
                + error);
        assertEquals(-1, response.baseOffset(), bad.name());
        assertServesANewClient(bad.name());
    }

    private void assertServesANewClient(String after) {
        WireClient other = cluster.connect(node.address());
        ProduceResponse.PartitionProduceResponse response = DataPath.produce(other, TOPIC, 0, DataPath.batch(1));
        assertEquals(0, response.errorCode(), "after " + after);
        acknowledged.add(response.baseOffset());
        other.close();
    }

    private ProduceResponse.PartitionProduceResponse produceIdempotent(int sequence, int records) {
        ProduceResponse.PartitionProduceResponse response = DataPath.produce(client, TOPIC, 0,
                DataPath.bytes(Batches.at(DataPath.NOW).producer(99, 0, sequence).records(records, 1)));
        if (response.errorCode() == 0) {
            acknowledged.add(response.baseOffset());
        }
        return response;
    }

    private short create(String name) {
        return client.call(Api.CREATE_TOPICS, 5, CreateTopicsRequest.builder().timeoutMs(10_000).topics(List.of(
                CreateTopicsRequest.CreatableTopic.builder().name(name).numPartitions(1).replicationFactor((short) 1)
                        .build()))
                .build(), CreateTopicsResponse::read).topics().get(0).errorCode();
    }

    private short describe(String name) {
        return client.call(Api.METADATA, 9, MetadataRequest.builder().allowAutoTopicCreation(true).topics(List.of(
                MetadataRequest.MetadataRequestTopic.builder().name(name).build())).build(), MetadataResponse::read)
                .topics().get(0).errorCode();
    }
}
