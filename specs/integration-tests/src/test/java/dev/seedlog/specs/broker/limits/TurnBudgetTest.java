package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.RetainedMemory;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.DeleteTopicsResponse;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that need much work continue in later turns, in order, and other clients are served meanwhile. */
class TurnBudgetTest extends SingleNodeTest {
    private static final int LARGE_BYTES = 1_000_000;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("seedlog.event.loop.max.work", "1000");
    }

    @BeforeEach
    void slowDownTurns() {
        cluster.world().faults().force("turn.slow", 1_000);
    }

    /** One record for each size, a millisecond apart. */
    private static byte[] gzip(long timestampMs, int... valueBytes) {
        try (Codecs codecs = new Codecs(CodecInstances.pureJava())) {
            BatchBuilder builder = new BatchBuilder(codecs, CompressionLevels.DEFAULT).begin(0, Compression.GZIP);
            for (int i = 0; i < valueBytes.length; i++) {
                builder.append(timestampMs + i, null, BufferSlice.of(new byte[valueBytes[i]]));
            }
            return builder.build().toByteArray();
        }
    }

    private static void send(WireClient client, short acks, byte[] batch) {
        client.send(Api.PRODUCE, DataPath.PRODUCE_VERSION, DataPath.produceRequest("t", Uuid.ZERO, 0, acks, batch));
    }

    private static ProduceResponse.PartitionProduceResponse response(WireClient client) {
        return DataPath.only(client.receive(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceResponse::read));
    }

    private double metric(String name) {
        return node.metrics().get("kafka.server:type=Budget,name=" + name + ",resource=event-loop-work");
    }

    @Test
    void laterBatchesOfAPartitionWaitBehindALongOne() {
        createTopic("t", 1);
        send(client, DataPath.ALL, gzip(DataPath.NOW, LARGE_BYTES, 1));
        send(client, DataPath.ALL, DataPath.batch(3));
        send(client, DataPath.ALL, gzip(DataPath.NOW, LARGE_BYTES));
        send(client, DataPath.ALL, DataPath.batch(1));
        cluster.stepUntil("a batch waits", () -> metric("Waiting") > 0);

        for (long offset : new long[] {0, 2, 5, 6}) {
            assertEquals(offset, response(client).baseOffset());
        }
        assertEquals(0, metric("Waiting"));
        assertTrue(metric("Deferrals") > 0);
    }

    @Test
    void theConnectionsOfAPartitionTakeTurns() {
        createTopic("t", 1);
        WireClient busy = node.connect();
        for (int i = 0; i < 5; i++) {
            send(busy, DataPath.ALL, gzip(DataPath.NOW, LARGE_BYTES));
        }
        cluster.stepUntil("a batch waits", () -> metric("Waiting") > 0);

        long offset = DataPath.produce(client, "t", 0, DataPath.batch(1)).baseOffset();
        assertTrue(offset < 5, "the batch waited for all of the other connection's batches");
    }

    @Test
    void aDeferredBatchDoesNotKeepItsClosedConnection() {
        createTopic("t", 1);
        send(client, DataPath.ALL, gzip(DataPath.NOW, 100 * LARGE_BYTES));
        cluster.stepUntil("a batch waits", () -> metric("Waiting") > 0);
        long before = new RetainedMemory(cluster).bytes();
        String name = "a".repeat(32_000);
        for (int i = 0; i < 50; i++) {
            WireClient leaving = node.connect();
            // Closing with an unread response resets the connection, which the broker cannot mistake for a half-close.
            leaving.pauseReads();
            leaving.send(Api.API_VERSIONS, 3,
                    ApiVersionsRequest.builder().clientSoftwareName(name).clientSoftwareVersion(name).build());
            cluster.runFor(Duration.ofMillis(2));
            send(leaving, DataPath.ALL, DataPath.batch(1));
            cluster.runFor(Duration.ofMillis(2));
            leaving.close();
        }
        cluster.runFor(Duration.ofMillis(5));
        assertFalse(client.hasResponse(), "the batches are still deferred");
        long keptBytes = new RetainedMemory(cluster).bytes() - before;
        assertTrue(keptBytes < 1_500_000, keptBytes + " bytes are kept");
    }

    @Test
    void anotherPartitionIsServedDuringLongWork() {
        createTopic("t", 1);
        createTopic("other", 1);
        WireClient hostile = node.connect();
        byte[] batch = gzip(DataPath.NOW, LARGE_BYTES);
        for (int i = 0; i < 80; i++) {
            send(hostile, DataPath.ALL, batch);
        }
        cluster.stepUntil("a batch waits", () -> metric("Waiting") > 0);

        assertEquals(0, DataPath.produce(client, "other", 0, DataPath.batch(1)).errorCode());
        assertTrue(DataPath.listOffset(client, 7, "t", -1).offset() < 80);
    }

    @Test
    void aRequestWithTooManyElementsClosesItsConnection() {
        client.send(Api.LIST_GROUPS, 4, ListGroupsRequest.builder().statesFilter(Collections.nCopies(250_001, ""))
                .build());
        client.awaitClosed();
    }

    /** The response is small, so the memory budget does not limit the work. */
    @Test
    void configurationsAreDescribedInSeveralTurns() {
        createTopic("t", 1, "retention.ms", "7");
        double deferrals = metric("Deferrals");
        DescribeConfigsResponse response = client.call(Api.DESCRIBE_CONFIGS, 4, DescribeConfigsRequest.builder()
                .resources(Collections.nCopies(100, DescribeConfigsRequest.DescribeConfigsResource.builder()
                        .resourceType(ConfigResource.TOPIC).resourceName("t")
                        .configurationKeys(List.of("retention.ms")).build()))
                .build(), DescribeConfigsResponse::read);

        assertEquals(Collections.nCopies(100, "7"),
                response.results().stream().map(result -> result.configs().get(0).value()).toList());
        assertTrue(metric("Deferrals") >= deferrals + 99);
    }

    @Test
    void aBatchIsRecompressedInSlices() {
        createTopic("t", 1, "compression.type", "lz4");
        assertEquals(0, DataPath.produce(client, "t", 0, gzip(DataPath.NOW, LARGE_BYTES, 0, 1)).errorCode());
        assertEquals(2, DataPath.listOffset(client, 7, "t", DataPath.NOW + 2).offset());
    }

    @Test
    void aTimestampIsSearchedInSlices() {
        createTopic("t", 1);
        DataPath.produce(client, "t", 0, gzip(DataPath.NOW, LARGE_BYTES, LARGE_BYTES, 1));
        double deferrals = metric("Deferrals");

        assertEquals(1, DataPath.listOffset(client, 7, "t", DataPath.NOW + 1).offset());
        assertEquals(2, DataPath.listOffset(client, 7, "t", -3).offset());
        assertEquals(deferrals + 2, metric("Deferrals"));
    }

    @Test
    void aProducerWithoutAcksMayDisconnectImmediately() {
        createTopic("t", 1);
        WireClient leaving = node.connect();
        send(leaving, (short) 0, gzip(DataPath.NOW, LARGE_BYTES, LARGE_BYTES, LARGE_BYTES));
        cluster.stepUntil("the batch waits", () -> metric("Waiting") > 0);
        leaving.close();

        assertEquals(3, DataPath.produce(client, "t", 0, DataPath.batch(1)).baseOffset());
    }

    @Test
    void batchesOfADeletedTopicEnd() {
        createTopic("t", 1);
        WireClient producer = node.connect();
        byte[] batch = gzip(DataPath.NOW, 20 * LARGE_BYTES);
        for (int i = 0; i < 40; i++) {
            send(producer, DataPath.ALL, batch);
        }
        client.call(Api.DELETE_TOPICS, 5, DeleteTopicsRequest.builder().timeoutMs(10_000).topicNames(List.of("t"))
                .build(), DeleteTopicsResponse::read);

        for (int i = 0; i < 39; i++) {
            response(producer);
        }
        assertNotEquals(0, response(producer).errorCode());
        assertEquals(0, metric("Waiting"));
    }
}
