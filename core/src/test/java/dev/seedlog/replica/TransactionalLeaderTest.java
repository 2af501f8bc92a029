package dev.seedlog.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.Batches;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.metric.MetricValue;
import dev.seedlog.replica.background.ReplicaMetrics;
import dev.seedlog.replica.leader.Acks;
import dev.seedlog.replica.leader.AppendOutcome;
import dev.seedlog.replica.leader.TransactionMarker;
import dev.seedlog.replica.leader.TransactionVerification;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Transactions of producer 5 in a partition that broker 1 leads and broker 2 follows. */
class TransactionalLeaderTest {

    private static final boolean OWN_EPOCHS = true;
    private static final boolean ONE_EPOCH = false;
    private static final short PRODUCE = 12;

    private final ReplicasFixture fixture = new ReplicasFixture().withBrokers(1, 2).withTopic(1, 2);
    private final List<ErrorCode> appended = new ArrayList<>();

    @Test
    void onlyTheFirstBatchOfATransactionIsVerified() {
        assertEquals(ErrorCode.INVALID_TXN_STATE, fixture.leader().append(batch(0, 0), Acks.LEADER, PRODUCE).error());
        TransactionVerification verification = produce(0, 0, OWN_EPOCHS);
        assertTrue(verification.beginAsking());
        assertSame(verification, produce(0, 1, OWN_EPOCHS), "the second batch waits for the same verification");
        assertFalse(verification.beginAsking());
        assertEquals(List.of(), appended);
        verification.decide(ErrorCode.NONE, false);
        assertNull(produce(0, 2, OWN_EPOCHS));
        assertEquals(List.of(ErrorCode.NONE, ErrorCode.NONE, ErrorCode.NONE), appended);
    }

    /** KAFKA-14884: otherwise the record would stay in an open transaction for ever. */
    @Test
    void rejectsABatchWhoseTransactionEndedDuringVerification() {
        TransactionVerification verification = produce(0, 0, ONE_EPOCH);
        assertEquals(ErrorCode.NONE, end(0, false, 0).error());
        verification.decide(ErrorCode.NONE, false);
        assertEquals(List.of(ErrorCode.INVALID_TXN_STATE), appended);

        TransactionVerification raised = produce(1, 0, OWN_EPOCHS);
        assertEquals(ErrorCode.NONE, end(2, false, 2).error());
        raised.decide(ErrorCode.NONE, false);
        assertEquals(ErrorCode.INVALID_PRODUCER_EPOCH, appended.get(1));
    }

    @Test
    void aLateBatchOfAnOlderEpochDoesNotKeepTheVerificationValid() {
        TransactionVerification verification = produce(1, 0, ONE_EPOCH);
        produce(0, 7, ONE_EPOCH);
        assertEquals(ErrorCode.NONE, end(1, false, 0).error());
        verification.decide(ErrorCode.NONE, false);
        assertEquals(List.of(ErrorCode.INVALID_TXN_STATE), appended);
    }

    @Test
    void anInvalidatedVerificationDoesNotRemoveItsSuccessor() {
        TransactionVerification first = produce(1, 0, ONE_EPOCH);
        assertEquals(ErrorCode.NONE, end(1, false, 0).error());
        TransactionVerification second = produce(1, 1, ONE_EPOCH);
        first.decide(ErrorCode.NONE, false);
        assertEquals(ErrorCode.NONE, end(1, false, 0).error());
        second.decide(ErrorCode.NONE, false);
        assertEquals(List.of(ErrorCode.INVALID_TXN_STATE, ErrorCode.INVALID_TXN_STATE), appended);
    }

    /** KAFKA-18575: the marker of the previous transaction may arrive while the next one is verified. */
    @Test
    void aTransactionMayBeVerifiedBeforeThePreviousMarkerArrives() {
        produce(0, 0, OWN_EPOCHS).decide(ErrorCode.NONE, false);
        TransactionVerification next = produce(1, 0, OWN_EPOCHS);
        assertNotNull(next, "the open transaction has another epoch");
        end(1, true, 2);
        next.decide(ErrorCode.NONE, false);
        assertEquals(List.of(ErrorCode.NONE, ErrorCode.NONE), appended);
    }

    /** KAFKA-18202. */
    @Test
    void aTransactionWithItsOwnEpochBeginsWithSequenceZero() {
        produce(0, 3, OWN_EPOCHS).decide(ErrorCode.NONE, false);
        assertEquals(List.of(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER), appended);
        produce(0, 0, OWN_EPOCHS).decide(ErrorCode.NONE, false);
        assertEquals(ErrorCode.NONE, appended.get(1));
    }

    @Test
    void rejectsABatchThatWouldOvertakeARetry() {
        produce(0, 0, ONE_EPOCH).decide(ErrorCode.NOT_ENOUGH_REPLICAS, true);
        produce(0, 1, ONE_EPOCH).decide(ErrorCode.NONE, false);
        produce(0, 0, ONE_EPOCH).decide(ErrorCode.NONE, false);
        assertEquals(List.of(ErrorCode.NOT_ENOUGH_REPLICAS, ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, ErrorCode.NONE),
                appended);
    }

    @Test
    void aTransactionMayBeginWhereSequenceNumbersWrapAround() {
        TransactionVerification verification = produce(0, Integer.MAX_VALUE, ONE_EPOCH);
        assertSame(verification, produce(0, 0, ONE_EPOCH));
        verification.decide(ErrorCode.NONE, false);
        assertEquals(List.of(ErrorCode.NONE, ErrorCode.NONE), appended);
    }

    /** KAFKA-19999: the response to the first marker may have been lost. */
    @Test
    void aRepeatedMarkerIsAcceptedAndNotAppendedAgain() {
        produce(0, 0, OWN_EPOCHS).decide(ErrorCode.NONE, false);
        assertEquals(ErrorCode.INVALID_PRODUCER_EPOCH, end(0, true, 2).error(),
                "the marker needs a higher epoch than the transaction");
        assertEquals(1, end(1, true, 2).baseOffset());
        AppendOutcome repeated = end(1, true, 2);
        assertEquals(ErrorCode.NONE, repeated.error());
        assertEquals(2, repeated.endOffset(), "the repeated marker waits until the first one is replicated");
        fixture.replicas.endTurn();
        assertEquals(2, fixture.leader().log().logEndOffset());
        assertEquals(ErrorCode.INVALID_PRODUCER_EPOCH, end(0, true, 2).error());
    }

    /** An administrator aborts with the epoch of the open transaction. */
    @Test
    void aMarkerOfAnOlderVersionMayHaveTheEpochOfTheTransaction() {
        produce(3, 0, OWN_EPOCHS).decide(ErrorCode.NONE, false);
        assertEquals(ErrorCode.NONE, end(3, false, 0).error());
        fixture.replicas.endTurn();
        assertFalse(fixture.leader().log().producers().hasTransaction(5, (short) 3));
    }

    @Test
    void readCommittedWaitsForTheReplicatedMarker() {
        fixture.append(Acks.LEADER, 1);
        produce(0, 0, OWN_EPOCHS).decide(ErrorCode.NONE, false);
        fixture.append(Acks.LEADER, 1);
        fixture.replicas.endTurn();
        followerHas(3);
        assertEquals(1, fixture.leader().readableEnd(true), "the first record of the transaction is hidden");
        end(1, true, 2);
        fixture.replicas.endTurn();
        assertEquals(1, fixture.leader().readableEnd(true));
        followerHas(4);
        assertEquals(4, fixture.leader().readableEnd(true));
    }

    /** Produces one record. Returns the verification that it waits for. */
    private TransactionVerification produce(int epoch, int sequence, boolean ownEpochs) {
        BufferSlice batch = batch(epoch, sequence);
        TransactionVerification verification = fixture.leader().verificationOf(batch, ownEpochs);
        if (verification == null) {
            appended.add(fixture.leader().append(batch, Acks.LEADER, PRODUCE).error());
        } else {
            verification.await(error -> appended.add(error == ErrorCode.NONE
                    ? fixture.leader().append(batch, Acks.LEADER, PRODUCE, verification).error() : error));
        }
        return verification;
    }

    private AppendOutcome end(int epoch, boolean commit, int version) {
        return fixture.leader().endTransaction(new TransactionMarker(5, (short) epoch, commit, 0, version));
    }

    private void followerHas(long offset) {
        fixture.leader().followerFetched(2, 102, offset, 0);
        fixture.replicas.endTurn();
    }

    @Test
    void onlyTheLeaderCountsALateTransaction() {
        produce(0, 0, OWN_EPOCHS).decide(ErrorCode.NONE, false);
        fixture.replicas.endTurn();
        fixture.passMillis(1_000_000);
        assertEquals(1L, lateTransactions());
        fixture.change(PartitionChangeRecord.builder().leader(2));
        assertEquals(0L, lateTransactions());
    }

    private Number lateTransactions() {
        MetricReport report = new MetricReport();
        new ReplicaMetrics(fixture.replicas, false, 0).report(report);
        return ((MetricValue.Gauge) report.values().get(MetricName.of("kafka.server", "ReplicaManager",
                "PartitionsWithLateTransactionsCount"))).value();
    }

    private static BufferSlice batch(int epoch, int sequence) {
        return BufferSlice.of(ReplicasFixture.bytes(
                Batches.at(0).producer(5, epoch, sequence).transactional().records(1, 10)));
    }
}
