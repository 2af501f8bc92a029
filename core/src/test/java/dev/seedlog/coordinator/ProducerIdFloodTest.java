package dev.seedlog.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.Batches;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.replica.leader.Acks;
import dev.seedlog.replica.leader.TransactionMarker;
import dev.seedlog.replica.leader.TransactionVerification;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Markers and transactional offsets do not make a log remember more producers than its budget. */
class ProducerIdFloodTest {

    private static final int MAX_PRODUCERS = 4;
    private static final int PRODUCER_BYTES = 288;

    private final LedPartition partition =
            new LedPartition(CoordinatorLogSettings.DEFAULT, MAX_PRODUCERS * PRODUCER_BYTES).lead().turns();

    @Test
    void markersOfUnknownProducersAreCommittedAndNotRemembered() {
        partition.commitInTransaction(producer(100), "orders", 6);
        for (int id = 0; id < 3 * MAX_PRODUCERS; id++) {
            RecordingReply<ErrorCode> end = partition.end(producer(id), id % 2 == 0);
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

    /** The log does not know the epoch of the marker, so it cannot fence the batch. No marker would follow it. */
    @Test
    void aDeferredBatchIsNotAppendedAfterAMarkerWithoutItsProducer() {
        TransactionVerification verification = partition.leader().verificationOf(firstBatch(0), true);
        verification.decide(ErrorCode.NONE, false);
        abortAtTheLimitAndExpireAll();
        assertEquals(ErrorCode.INVALID_PRODUCER_EPOCH, append(firstBatch(0), verification));

        TransactionVerification next = partition.leader().verificationOf(firstBatch(1), true);
        next.decide(ErrorCode.NONE, false);
        assertEquals(ErrorCode.NONE, append(firstBatch(1), next));
    }

    @Test
    void aVerificationFailsAfterAMarkerWithoutItsProducer() {
        TransactionVerification verification = partition.leader().verificationOf(5, (short) 0, true);
        List<ErrorCode> outcomes = new ArrayList<>();
        verification.await(outcomes::add);
        abortAtTheLimitAndExpireAll();
        verification.decide(ErrorCode.NONE, false);
        assertEquals(List.of(ErrorCode.INVALID_PRODUCER_EPOCH), outcomes);
    }

    @Test
    void theMarkerOfAnotherProducerDoesNotVoidAVerification() {
        TransactionVerification verification = partition.leader().verificationOf(6, (short) 0, true);
        List<ErrorCode> outcomes = new ArrayList<>();
        verification.await(outcomes::add);
        abortAtTheLimitAndExpireAll();
        verification.decide(ErrorCode.NONE, false);
        assertEquals(List.of(ErrorCode.NONE), outcomes);
    }

    /** The client sends Produce v12, and an EndTxn that keeps the epoch. */
    @Test
    void aMarkerWithTheSameEpochVoidsAVerification() {
        TransactionVerification verification = partition.leader().verificationOf(firstBatch(0), true);
        verification.decide(ErrorCode.NONE, false);
        partition.leader().endTransaction(new TransactionMarker(5, (short) 0, false, 0, 0));

        assertNotSame(verification, partition.leader().verificationOf(firstBatch(0), true));
        assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, append(firstBatch(0), verification));
    }

    @Test
    void verificationsWithoutAMarkerAreEvicted() {
        TransactionVerification oldest = partition.leader().verificationOf(firstBatch(0), false);
        oldest.beginAsking();
        failVerificationsOf(100, 2_000);
        assertSame(oldest, partition.leader().verificationOf(firstBatch(0), false), "it waits for its response");

        oldest.decide(ErrorCode.NONE, false);
        failVerificationsOf(2_000, 3_000);
        assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, append(firstBatch(0), oldest));
    }

    private void failVerificationsOf(long firstProducerId, long endProducerId) {
        for (long id = firstProducerId; id < endProducerId; id++) {
            partition.leader().verificationOf(id, (short) 0, false).decide(ErrorCode.NOT_ENOUGH_REPLICAS, true);
        }
    }

    /** Aborts the transaction of producer 5 in epoch 0. */
    private void abortAtTheLimitAndExpireAll() {
        for (int id = 0; id < MAX_PRODUCERS; id++) {
            partition.end(producer(id), false);
        }
        partition.leader().endTransaction(new TransactionMarker(5, (short) 1, false, 0, 2));
        partition.endTurn();
        partition.leader().log().producers().expire(0, 1);
        partition.leader().log().producers().expire(1, 1);
    }

    private ErrorCode append(BufferSlice batch, TransactionVerification verification) {
        return partition.leader().append(batch, Acks.LEADER, (short) 12, verification).error();
    }

    private static BufferSlice firstBatch(int epoch) {
        var bytes = Batches.at(0).producer(5, epoch, 0).transactional().records(1, 10);
        return new BufferSlice(bytes, 0, bytes.capacity());
    }

    private static ProducerIdAndEpoch producer(int id) {
        return new ProducerIdAndEpoch(id, (short) 0);
    }
}
