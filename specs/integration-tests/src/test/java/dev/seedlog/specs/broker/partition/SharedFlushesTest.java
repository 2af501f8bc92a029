package dev.seedlog.specs.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.OnOneAndThreeShards;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * {@code seedlog.fsync.acks}: records are flushed before they are acknowledged, and one flush serves all waiting
 * requests.
 */
@OnOneAndThreeShards
class SharedFlushesTest extends SingleNodeTest {

    private static final int CLIENTS = 40;
    private static final int ROUNDS = 5;
    private static final long LATEST = -1;
    private static final int SLOW = 50;
    /** The longest flush of a healthy disk, slowed down. */
    private static final long FLUSH_NANOS = 2_000_000L * SLOW;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("seedlog.fsync.acks", "true");
    }

    private int unknown;

    @Test
    void acknowledgedRecordsSurviveAPowerCutAndShareFlushes() {
        createTopic("t", 1);
        List<WireClient> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(node.connect());
        }
        node.disk().faults().slow(SLOW);
        long begin = cluster.nowNanos();
        for (int round = 0; round < ROUNDS; round++) {
            for (WireClient each : clients) {
                each.send(Api.PRODUCE, DataPath.PRODUCE_VERSION, DataPath.produceRequest("t", Uuid.ZERO, 0, (short) 1,
                        DataPath.batch(1)));
            }
            for (WireClient each : clients) {
                assertEquals(0,
                        DataPath.only(each.receive(Api.PRODUCE, DataPath.PRODUCE_VERSION, ProduceResponse::read))
                                .errorCode());
            }
        }
        long tookNanos = cluster.nowNanos() - begin;
        assertTrue(tookNanos > ROUNDS * FLUSH_NANOS / 20, "acknowledged without a flush, in " + tookNanos + " ns");
        assertTrue(tookNanos < 3 * ROUNDS * FLUSH_NANOS, "a flush for each record: " + tookNanos + " ns");
        node.powerCut();
        startAgain();
        // Until the node has flushed the recovered records, it returns an error instead of an older end offset.
        ListOffsetsResponse.ListOffsetsPartitionResponse latest = DataPath.listOffset(client, 7, "t", LATEST);
        for (; latest.errorCode() == ErrorCode.OFFSET_NOT_AVAILABLE.code(); latest =
                DataPath.listOffset(client, 7, "t", LATEST)) {
            unknown++;
        }
        assertTrue(unknown > 0, "the end offset was available before the flush");
        assertEquals(0, latest.errorCode());
        assertEquals(CLIENTS * ROUNDS, latest.offset());
        assertEquals(CLIENTS * ROUNDS, DataPath.fetch(client, "t", 0, 0).highWatermark());
        assertEquals(CLIENTS * ROUNDS, DataPath.baseOffsets(DataPath.fetch(client, "t", 0, 0)).size());
    }
}
