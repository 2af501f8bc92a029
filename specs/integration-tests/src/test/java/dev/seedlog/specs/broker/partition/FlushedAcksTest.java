package dev.seedlog.specs.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.base.Uuid;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** seedlog.fsync.acks: records are flushed before they are acknowledged or visible to readers. */
class FlushedAcksTest extends SingleNodeTest {

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("seedlog.fsync.acks", "true");
    }

    @BeforeEach
    void createTopic() {
        createTopic("t", 1);
        DataPath.produce(client, "t", 0, DataPath.batch(1));
    }

    @Test
    void nothingIsAcknowledgedOrShownBeforeItIsFlushed() {
        node.disk().faults().where(path -> path.contains("/t-0")).stick();
        for (short acks : new short[] {1, -1}) {
            client.send(Api.PRODUCE, 9,
                    DataPath.produceRequest("t", Uuid.ZERO, 0, acks, DataPath.batch(2)));
        }
        cluster.runFor(Duration.ofMillis(200));
        assertFalse(client.hasResponse());
        WireClient reader = node.connect();
        assertEquals(1, DataPath.fetch(reader, "t", 0, 0).highWatermark());
        assertEquals(1, DataPath.listOffset(reader, 7, "t", -1).offset());
        assertEquals(-1, DataPath.listOffset(reader, 7, "t", -3).offset(), "the largest timestamp is not visible yet");
        assertEquals(-1, DataPath.listOffset(reader, 7, "t", DataPath.NOW + 1).offset());

        node.disk().faults().clear();
        node.disk().faults().unstick();
        for (long base : new long[] {1, 3}) {
            assertEquals(base, DataPath.only(client.receive(Api.PRODUCE, 9, ProduceResponse::read)).baseOffset());
        }
        assertEquals(5, DataPath.fetch(reader, "t", 0, 0).highWatermark());
        assertEquals(2, DataPath.listOffset(reader, 7, "t", -3).offset());
    }

    @Test
    void aFlushThatTakesTooLongGetsATimeout() {
        node.disk().faults().where(path -> path.contains("/t-0")).stick();
        ProduceResponse.PartitionProduceResponse response = DataPath.produce(client, "t", 0, DataPath.batch(2));
        assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), response.errorCode());
    }

    @Test
    void acksZeroDoesNotWaitForTheDisk() {
        node.disk().faults().where(path -> path.contains("/t-0")).stick();
        client.send(Api.PRODUCE, 9, DataPath.produceRequest("t", Uuid.ZERO, 0, (short) 0, DataPath.batch(2)));
        assertEquals(0, DataPath.listOffset(client, 7, "t", -2).offset(), "the next request gets its response");
    }

    @Test
    void acknowledgedRecordsSurviveAPowerCut() {
        for (int i = 0; i < 5; i++) {
            assertEquals(0, DataPath.produce(client, "t", 0, DataPath.batch(1)).errorCode());
        }
        node.powerCut();
        startAgain();
        // Records are only committed again after another flush.
        cluster.runFor(Duration.ofSeconds(1));
        assertEquals(List.of(0L, 1L, 2L, 3L, 4L, 5L), DataPath.baseOffsets(DataPath.fetch(client, "t", 0, 0)));
    }
}
