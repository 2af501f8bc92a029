package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.Shards;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.sim.workload.hostile.ZstdBomb;
import dev.seedlog.simworld.LogObserver;
import dev.seedlog.simworld.engine.IoObserver;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Large zstd windows are reserved from a node-wide budget, and are released when their batch is finished. */
class NativeCodecMemoryTest extends SingleNodeTest {

    private static final int SHARDS = 4;
    private static final long MIB = 1 << 20;
    private static final int DEFAULT_WINDOW_LOG = 21;
    private static final int MAX_WINDOW_LOG = 27;

    @AutoClose
    private final Codecs codecs = new Codecs(CodecInstances.fastest());
    private long peakBytes;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.shards(SHARDS);
    }

    @BeforeEach
    void watchTheBudget() {
        createTopic("t", SHARDS);
        cluster.world().faults().force("turn.slow", 1_000);
        // The oracle would decompress each batch into the heap.
        cluster.world().probes().observeLogs(LogObserver.NONE);
        cluster.allowUnavailable("t");
        cluster.world().observeIo(new IoObserver() {
            @Override
            public void afterEvent() {
                peakBytes = Math.max(peakBytes, reservedBytes());
            }
        });
    }

    private long reservedBytes() {
        return node.machine().total(NodeTotal.NATIVE_CODECS);
    }

    private WireClient send(int partition, int windowLog, int valueMib) {
        WireClient producer = node.connect();
        producer.send(Api.PRODUCE, DataPath.PRODUCE_VERSION, DataPath.produceRequest("t", Uuid.ZERO, partition,
                DataPath.ALL, ZstdBomb.batch(codecs, DataPath.NOW, windowLog, valueMib)));
        return producer;
    }

    private static ErrorCode result(WireClient producer) {
        return ErrorCode.forCode(
                DataPath.only(producer.receive(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceResponse::read))
                        .errorCode());
    }

    @Test
    void concurrentLargeWindowsStayWithinTheBudgetAndSucceedWhenRetried() {
        List<WireClient> producers =
                IntStream.range(0, SHARDS).mapToObj(shard -> send(shard, MAX_WINDOW_LOG, 127)).toList();
        assertEquals(Set.of(ErrorCode.NONE, ErrorCode.REQUEST_TIMED_OUT),
                producers.stream().map(NativeCodecMemoryTest::result).collect(Collectors.toSet()));
        assertTrue(peakBytes <= 128 * MIB + Shards.DEFAULT_MEMORY_BYTES / 8, peakBytes + " bytes");
        for (int shard = 0; shard < SHARDS; shard++) {
            assertEquals(ErrorCode.NONE, result(send(shard, MAX_WINDOW_LOG, 127)));
        }
        assertEquals(0, DataPath.listOffset(client, 7, "t", DataPath.NOW).offset());
        assertEquals(0, reservedBytes());
    }

    @Test
    void aSmallBatchOrTheDefaultWindowNeedsNoReservation() {
        assertEquals(ErrorCode.NONE, result(send(0, MAX_WINDOW_LOG, 1)));
        assertEquals(ErrorCode.NONE, result(send(0, DEFAULT_WINDOW_LOG, 50)));
        assertEquals(0, peakBytes);
    }

    @Test
    void aDisconnectedProducerLeavesNoReservation() {
        WireClient producer = send(0, MAX_WINDOW_LOG, 127);
        cluster.stepUntil("memory is reserved", () -> reservedBytes() > 0);
        producer.close();
        cluster.awaitUntil("the memory is released", () -> reservedBytes() == 0);
    }
}
