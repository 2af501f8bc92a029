package dev.seedlog.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;

/** Transactions of clients that keep their epoch (KIP-98). */
class TransactionsV1Test {

    private final TransactionScenario scenario = new TransactionScenario();
    private final ProducerIdAndEpoch producer = scenario.init();

    @Test
    void theEpochStaysFromTransactionToTransaction() {
        for (boolean committed : new boolean[] {true, false}) {
            scenario.add(producer, TransactionScenario.ORDERS);
            scenario.add(producer, TransactionScenario.REFUNDS);
            assertEquals(producer, scenario.endInPlace(producer, committed).response());
            Transaction prepared = scenario.markers.get(0);
            assertEquals(producer, prepared.producer());
            assertEquals(committed, prepared.isCommitted());
            assertEquals(Set.of(TransactionScenario.ORDERS, TransactionScenario.REFUNDS), prepared.partitions());
            scenario.writeMarkers();
            assertEquals(committed ? "CompleteCommit" : "CompleteAbort", scenario.state());
        }
    }

    @Test
    void theSameOutcomeAgainIsAcceptedAndAnotherIsRejected() {
        assertEquals(ErrorCode.INVALID_TXN_STATE, scenario.endInPlace(producer, true).rejection().error(), "no begin");
        scenario.add(producer, TransactionScenario.ORDERS);
        scenario.endInPlace(producer, true);
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, scenario.endInPlace(producer, true).rejection().error());
        assertEquals(ErrorCode.INVALID_TXN_STATE, scenario.endInPlace(producer, false).rejection().error());
        scenario.writeMarkers();
        assertEquals(producer, scenario.endInPlace(producer, true).response());
        assertEquals(ErrorCode.INVALID_TXN_STATE, scenario.endInPlace(producer, false).rejection().error());
    }

    /** A deposed coordinator cannot commit records, so it does not confirm what its successor may have changed. */
    @Test
    void aRetryGetsAResponseWhenTheUnchangedStateIsCommittedAgain() {
        scenario.add(producer, TransactionScenario.ORDERS);
        scenario.holdCommits();
        RecordingReply<ErrorCode> added = scenario.add(producer, TransactionScenario.ORDERS);
        assertFalse(added.isDone());
        scenario.commit();
        assertEquals(ErrorCode.NONE, added.response());
        scenario.endInPlace(producer, true);
        scenario.writeMarkers();
        scenario.holdCommits();
        RecordingReply<ProducerIdAndEpoch> ended = scenario.endInPlace(producer, true);
        assertFalse(ended.isDone());
        scenario.commit();
        assertEquals(producer, ended.response());
    }

    /** Otherwise a deposed coordinator would verify a late batch after its successor has aborted the transaction. */
    @Test
    void aPartitionIsVerifiedWhenTheUnchangedStateIsCommittedAgain() {
        scenario.add(producer, TransactionScenario.ORDERS);
        scenario.holdCommits();
        RecordingReply<SortedSet<TopicPartition>> verified = scenario.submit(coordinator -> coordinator.verify(
                TransactionScenario.ID, producer, List.of(TransactionScenario.ORDERS, TransactionScenario.REFUNDS)));
        assertFalse(verified.isDone());
        scenario.commit();
        assertEquals(Set.of(TransactionScenario.ORDERS), verified.response());
    }

    @Test
    void rejectsAnUnknownProducer() {
        ProducerIdAndEpoch newer = producer.next();
        ProducerIdAndEpoch other = new ProducerIdAndEpoch(producer.id() + 1, producer.epoch());
        assertEquals(ErrorCode.PRODUCER_FENCED, scenario.add(newer, TransactionScenario.ORDERS).rejection().error());
        assertEquals(ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                scenario.endInPlace(other, true).rejection().error());
        assertEquals(ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                scenario.submit(coordinator -> coordinator.end("unknown", producer, true, false)).rejection().error());
    }

    /** Late markers of one transaction must not complete the next one, which has the same producer epoch. */
    @Test
    void markersCompleteTheirOwnTransactionOnly() {
        scenario.add(producer, TransactionScenario.ORDERS);
        scenario.endInPlace(producer, true);
        Transaction earlier = scenario.markers.get(0);
        scenario.writeMarkers();
        scenario.add(producer, TransactionScenario.ORDERS);
        scenario.endInPlace(producer, true);
        scenario.submit(coordinator -> coordinator.complete(earlier));
        assertEquals("PrepareCommit", scenario.state());
    }

    @Test
    void markersAreSentOnlyForACommittedOutcome() {
        scenario.add(producer, TransactionScenario.ORDERS);
        scenario.holdCommits();
        var end = scenario.endInPlace(producer, true);
        assertEquals(List.of(), scenario.markers);
        scenario.failOver();
        scenario.commit();
        assertEquals(ErrorCode.NOT_COORDINATOR, end.rejection().error());
        assertEquals(List.of(), scenario.markers, "the decision was lost");
        assertEquals("Ongoing", scenario.state());
    }

    @Test
    void theNextCoordinatorSendsTheMarkersAgain() {
        scenario.add(producer, TransactionScenario.ORDERS);
        scenario.endInPlace(producer, true);
        assertEquals(1, scenario.markerEpoch);
        scenario.failOver();
        assertEquals(1, scenario.markers.size());
        assertEquals(2, scenario.markerEpoch);
        scenario.writeMarkers();
        assertEquals("CompleteCommit", scenario.state());
    }
}
