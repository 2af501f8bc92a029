package dev.seedlog.replica.leader;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.wire.ErrorCode;
import org.junit.jupiter.api.Test;

class TransactionVerificationsTest {

    private static final long PRODUCER = 7;
    private static final short EPOCH = 0;

    /** Otherwise only the third batch fails, with an out-of-order error that is fatal to the transaction. */
    @Test
    void aBatchDoesNotOvertakeAnEarlierBatchThatAwaitsVerification() {
        PartitionLog log = LogWorld.on(new MemoryDisk()).start().create();
        TransactionVerifications verifications = new TransactionVerifications(log.producers());
        TransactionVerification first = verifications.of(PRODUCER, EPOCH, 0, true);
        first.beginAsking();
        first.decide(ErrorCode.NONE, false);

        // The second batch arrives while the first batch is waiting for event loop time.
        TransactionVerification second = verifications.of(PRODUCER, EPOCH, 1, true);
        assertTrue(second.beginAsking());
        LogWorld.append(log, Batches.at(1).producer(PRODUCER, EPOCH, 0).transactional().records(1, 1), 0);

        assertSame(second, verifications.of(PRODUCER, EPOCH, 2, true));
        second.decide(ErrorCode.NONE, false);
        assertNull(verifications.of(PRODUCER, EPOCH, 3, true));
    }
}
