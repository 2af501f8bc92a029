package dev.seedlog.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.Recorder;
import dev.seedlog.wire.ErrorCode;
import org.junit.jupiter.api.Test;

/** Markers and transactional offsets do not make a log remember more producers than its budget. */
class ProducerIdFloodTest {

    private static final int MAX_PRODUCERS = 4;
    private static final int PRODUCER_BYTES = 256;

    private final LedPartition partition =
            new LedPartition(CoordinatorLogSettings.DEFAULT, MAX_PRODUCERS * PRODUCER_BYTES).lead().turns();

    @Test
    void markersOfUnknownProducersAreCommittedAndNotRemembered() {
        partition.commitInTransaction(producer(100), "orders", 6);
        for (int id = 0; id < 3 * MAX_PRODUCERS; id++) {
            Recorder<ErrorCode> end = partition.end(producer(id), id % 2 == 0);
            assertFalse(end.isDone(), "only a commit proves that this broker is still the leader");
            partition.endTurn();
            assertEquals(ErrorCode.NONE, end.response());
        }
        assertEquals(MAX_PRODUCERS, partition.producers());

        partition.lead().turns();
        assertFalse(partition.isStable("orders"));
        partition.end(producer(100), true);
        partition.endTurn();
        assertEquals(6, partition.committed("orders"));
    }

    @Test
    void offsetsOfANewProducerAreRejectedAtTheLimit() {
        for (int id = 0; id < MAX_PRODUCERS; id++) {
            assertFalse(partition.commitInTransaction(producer(id), "orders", 1).isRejected());
        }
        assertEquals(ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                partition.commitInTransaction(producer(100), "orders", 1).rejection().error());
        assertFalse(partition.commitInTransaction(producer(0), "orders", 2).isRejected());
    }

    private static ProducerIdAndEpoch producer(int id) {
        return new ProducerIdAndEpoch(id, (short) 0);
    }
}
