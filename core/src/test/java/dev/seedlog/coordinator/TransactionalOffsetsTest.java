package dev.seedlog.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.wire.ErrorCode;
import org.junit.jupiter.api.Test;

class TransactionalOffsetsTest {

    private static final ProducerIdAndEpoch PRODUCER = new ProducerIdAndEpoch(7, (short) 0);
    private static final ProducerIdAndEpoch NEXT = new ProducerIdAndEpoch(7, (short) 1);
    private static final ProducerIdAndEpoch OTHER = new ProducerIdAndEpoch(8, (short) 0);

    private final LedPartition partition = new LedPartition();

    TransactionalOffsetsTest() {
        partition.lead().turns();
        partition.commit("orders", 5);
        partition.endTurn();
    }

    @Test
    void offsetsCountOnceTheirTransactionIsCommitted() {
        partition.commitInTransaction(PRODUCER, "orders", 6);
        assertEquals(5, partition.committed("orders"));
        assertFalse(partition.isStable("orders"));
        assertTrue(partition.isStable("refunds"));
        partition.end(PRODUCER, true);
        partition.endTurn();
        assertEquals(6, partition.committed("orders"));
        assertTrue(partition.isStable("orders"));
        partition.commitInTransaction(NEXT, "orders", 7);
        partition.end(NEXT, false);
        partition.endTurn();
        assertEquals(6, partition.committed("orders"));
    }

    /** KAFKA-17507: otherwise the next transaction would start with the old offsets. */
    @Test
    void aMarkerGetsAResponseWhenItsOffsetsCount() {
        partition.commitInTransaction(PRODUCER, "orders", 6);
        RecordingReply<ErrorCode> end = partition.end(PRODUCER, true);
        assertFalse(end.isDone(), "the marker is not committed yet");
        partition.endTurn();
        assertEquals(ErrorCode.NONE, end.response());
        assertEquals(6, partition.committed("orders"));
    }

    @Test
    void theNextCoordinatorLoadsTheOpenTransactions() {
        partition.commitInTransaction(PRODUCER, "orders", 6);
        partition.commitInTransaction(OTHER, "refunds", 9);
        partition.end(OTHER, false);
        partition.endTurn();
        partition.lead();
        assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, partition.end(PRODUCER, true).rejection().error());
        partition.turns();
        assertFalse(partition.isStable("orders"));
        assertTrue(partition.isStable("refunds"));
        partition.end(PRODUCER, true);
        partition.endTurn();
        assertEquals(6, partition.committed("orders"));
        partition.lead().turns();
        assertEquals(6, partition.committed("orders"));
    }

    @Test
    void theLastCommitInTheLogCounts() {
        partition.commitInTransaction(PRODUCER, "orders", 6);
        partition.commit("orders", 4);
        partition.end(PRODUCER, true);
        partition.endTurn();
        assertEquals(4, partition.committed("orders"));
        partition.lead().turns();
        assertEquals(4, partition.committed("orders"));
    }

    @Test
    void aFencedProducerCommitsNothing() {
        partition.commitInTransaction(NEXT, "orders", 6);
        assertEquals(ErrorCode.INVALID_PRODUCER_EPOCH,
                partition.commitInTransaction(PRODUCER, "orders", 7).rejection().error());
        assertEquals(ErrorCode.INVALID_PRODUCER_EPOCH, partition.end(PRODUCER, true).rejection().error());
        partition.end(NEXT, true);
        partition.endTurn();
        assertEquals(6, partition.committed("orders"));
    }
}
