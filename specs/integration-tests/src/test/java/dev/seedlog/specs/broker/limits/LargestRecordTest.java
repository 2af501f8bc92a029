package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.record.Compression;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The heap decides the largest record. Here a record is a tenth of it, and more than the budget of one of 8 shards. */
class LargestRecordTest {
    private static final int HEAP_BYTES = 32 << 20;
    private static final int VALUE_BYTES = HEAP_BYTES / 10;

    private SimulatedCluster cluster;
    private LargeRecords records;

    @BeforeEach
    void start() {
        cluster = ClusterDriver.simulated(1).brokers(2).shards(8).configs(LargeRecords.SETTINGS)
                .config("seedlog.event.loop.max.work", "250000").config("seedlog.remote.chunk.bytes", "65536")
                .config("seedlog.remote.storage.url", "s3://bucket/cluster").start();
        cluster.brokers().forEach(broker -> {
            broker.stop().machine().setMemory(HEAP_BYTES);
            broker.start();
        });
        cluster.awaitServing();
        records = new LargeRecords(cluster, VALUE_BYTES);
    }

    @AfterEach
    void allBuffersAreReleased() {
        cluster.awaitUntil("no loan is left", () -> reservedBytes() == 0);
        cluster.close();
    }

    private long reservedBytes() {
        return cluster.brokers().stream().mapToLong(broker -> broker.machine().total(NodeTotal.RESERVATIONS)).sum();
    }

    @Test
    void aRecordIsReplicatedCompactedTieredAndFetched() {
        byte[] plain = records.batch(Compression.NONE);
        records.compact("compacted", plain);
        records.tier("tiered", plain);
        records.read("tiered");
    }

    @Test
    void eachCodecIsDecompressedAndRewritten() throws IOException {
        records.create("t", Map.of("compression.type", "uncompressed"));
        for (Compression codec : List.of(Compression.GZIP, Compression.SNAPPY, Compression.LZ4, Compression.ZSTD)) {
            assertEquals(ErrorCode.NONE, records.produce("t", 0, records.batch(codec)), codec.name());
        }
        assertEquals(ErrorCode.NONE, records.produce("t", 1, records.snappyBlock()));
        records.compact("compacted", records.snappyBlock());
    }

    @Test
    void requestsThatDoNotFitTogetherWaitForEachOther() {
        records.create("t", Map.of());
        byte[] frame = frameOf(records.batch(Compression.NONE));
        List<WireClient> producers = Stream.generate(cluster.node(1)::connect).limit(6).toList();
        producers.forEach(producer -> producer.sendRaw(frame));
        cluster.stepUntil("all have a response", () -> {
            assertTrue(reservedBytes() <= HeapBudget.LARGE_RECORDS.of(HEAP_BYTES));
            return producers.stream().allMatch(WireClient::hasResponse);
        });
        assertEquals(2 * producers.size(), DataPath.listOffset(cluster.node(1).connect(), 7, "t", -1).offset());
    }

    @Test
    void aLargeRequestMayConsistOfSmallBatches() {
        records.create("t", Map.of());
        var batch = ProduceRequest.PartitionProduceData.builder()
                .records(Payload.of(BufferSlice.of(new LargeRecords(cluster, 200_000).batch(Compression.NONE))));
        var topic = ProduceRequest.TopicProduceData.builder().name("t")
                .partitionData(Collections.nCopies(30, batch.build())).build();
        WireClient producer = cluster.node(1).connect();
        producer.call(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceRequest.builder().acks(DataPath.ALL)
                .timeoutMs(10_000).topicData(List.of(topic)).build(), ProduceResponse::read);
        assertEquals(60, DataPath.listOffset(producer, 7, "t", -1).offset());
    }

    @Test
    void aBatchIsRetriedWhileAStalledRequestHasItsMemory() throws IOException {
        records.create("t", Map.of());
        WireClient stalled = cluster.node(1).connect();
        stalled.sendRaw(Arrays.copyOf(frameOf(new byte[4 * VALUE_BYTES]), VALUE_BYTES));
        cluster.awaitUntil("the frame has its buffer", () -> reservedBytes() > 3 * VALUE_BYTES);
        assertEquals(ErrorCode.REQUEST_TIMED_OUT, records.produce("t", 0, records.snappyBlock()));
        assertEquals(ErrorCode.NONE, records.produce("t", 0, DataPath.batch(1)));

        stalled.close();
        cluster.awaitUntil("the loan is returned", () -> reservedBytes() == 0);
        assertEquals(ErrorCode.NONE, records.produce("t", 0, records.snappyBlock()));
    }

    @Test
    void aStalledReservationIsEvicted() {
        cluster.node(1).config("seedlog.request.receive.timeout.ms", "3600000").restart();
        WireClient stalled = cluster.node(1).connect();
        stalled.sendRaw(Arrays.copyOf(frameOf(new byte[VALUE_BYTES]), VALUE_BYTES / 2));
        cluster.runFor(Duration.ofSeconds(30));
        assertFalse(stalled.isClosed());
        stalled.awaitClosed();
    }

    @Test
    void aRequestThatTricklesGivesWayToOneThatWaits() {
        records.create("t", Map.of());
        WireClient slow = cluster.node(1).connect();
        slow.sendRaw(Arrays.copyOf(frameOf(new byte[VALUE_BYTES]), VALUE_BYTES / 8));
        cluster.awaitUntil("the frame has its buffer", () -> reservedBytes() > VALUE_BYTES);
        WireClient producer = cluster.node(1).connect();
        producer.sendRaw(frameOf(records.batch(Compression.NONE)));

        for (int step = 0; step < 5 && !slow.isClosed(); step++) {
            slow.sendRaw(new byte[VALUE_BYTES / 30]);
            cluster.runFor(Duration.ofSeconds(5));
        }

        assertTrue(slow.isClosed());
        cluster.awaitUntil("the producer has its response", producer::hasResponse);
    }

    @Test
    void aRequestThatCanNeverFitGetsAnError() throws IOException {
        LargeRecords huge = new LargeRecords(cluster, HEAP_BYTES / 2);
        huge.create("t", Map.of());
        assertEquals(ErrorCode.MESSAGE_TOO_LARGE, huge.produce("t", 1, huge.batch(Compression.NONE)));
        assertEquals(ErrorCode.MESSAGE_TOO_LARGE, huge.produce("t", 1, huge.snappyBlock()));
        assertEquals(ErrorCode.NONE, huge.produce("t", 1, DataPath.batch(1)), "on the same connection");
    }

    private static byte[] frameOf(byte[] batch) {
        return WireClient.frame(Api.PRODUCE, DataPath.PRODUCE_VERSION, 0,
                DataPath.produceRequest("t", Uuid.ZERO, 0, DataPath.ALL, batch));
    }
}
