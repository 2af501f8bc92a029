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

    private final TransactionStory story = new TransactionStory();
    private final ProducerIdAndEpoch producer = story.init();

    @Test
    void theEpochStaysFromTransactionToTransaction() {
        for (boolean committed : new boolean[] {true, false}) {
            story.add(producer, TransactionStory.ORDERS);
            story.add(producer, TransactionStory.REFUNDS);
            assertEquals(producer, story.endInPlace(producer, committed).response());
            Transaction prepared = story.markers.get(0);
            assertEquals(producer, prepared.producer());
            assertEquals(committed, prepared.isCommitted());
            assertEquals(Set.of(TransactionStory.ORDERS, TransactionStory.REFUNDS), prepared.partitions());
            story.writeMarkers();
            assertEquals(committed ? "CompleteCommit" : "CompleteAbort", story.state());
        }
    }

    @Test
    void theSameOutcomeAgainIsAcceptedAndAnotherIsRejected() {
        assertEquals(ErrorCode.INVALID_TXN_STATE, story.endInPlace(producer, true).rejection().error(), "no begin");
        story.add(producer, TransactionStory.ORDERS);
        story.endInPlace(producer, true);
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, story.endInPlace(producer, true).rejection().error());
        assertEquals(ErrorCode.INVALID_TXN_STATE, story.endInPlace(producer, false).rejection().error());
        story.writeMarkers();
        assertEquals(producer, story.endInPlace(producer, true).response());
        assertEquals(ErrorCode.INVALID_TXN_STATE, story.endInPlace(producer, false).rejection().error());
    }

    /** A deposed coordinator cannot commit records, so it does not confirm what its successor may have changed. */
    @Test
    void aRetryGetsAResponseWhenTheUnchangedStateIsCommittedAgain() {
        story.add(producer, TransactionStory.ORDERS);
        story.holdCommits();
        RecordingReply<ErrorCode> added = story.add(producer, TransactionStory.ORDERS);
        assertFalse(added.isDone());
        story.commit();
        assertEquals(ErrorCode.NONE, added.response());
        story.endInPlace(producer, true);
        story.writeMarkers();
        story.holdCommits();
        RecordingReply<ProducerIdAndEpoch> ended = story.endInPlace(producer, true);
        assertFalse(ended.isDone());
        story.commit();
        assertEquals(producer, ended.response());
    }

    /** Otherwise a deposed coordinator would verify a late batch after its successor has aborted the transaction. */
    @Test
    void aPartitionIsVerifiedWhenTheUnchangedStateIsCommittedAgain() {
        story.add(producer, TransactionStory.ORDERS);
        story.holdCommits();
        RecordingReply<SortedSet<TopicPartition>> verified = story.submit(coordinator -> coordinator.verify(
                TransactionStory.ID, producer, List.of(TransactionStory.ORDERS, TransactionStory.REFUNDS)));
        assertFalse(verified.isDone());
        story.commit();
        assertEquals(Set.of(TransactionStory.ORDERS), verified.response());
    }

    @Test
    void rejectsAnUnknownProducer() {
        ProducerIdAndEpoch newer = producer.next();
        ProducerIdAndEpoch other = new ProducerIdAndEpoch(producer.id() + 1, producer.epoch());
        assertEquals(ErrorCode.PRODUCER_FENCED, story.add(newer, TransactionStory.ORDERS).rejection().error());
        assertEquals(ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                story.endInPlace(other, true).rejection().error());
        assertEquals(ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                story.submit(coordinator -> coordinator.end("unknown", producer, true, false)).rejection().error());
    }

    /** Late markers of one transaction must not complete the next one, which has the same producer epoch. */
    @Test
    void markersCompleteTheirOwnTransactionOnly() {
        story.add(producer, TransactionStory.ORDERS);
        story.endInPlace(producer, true);
        Transaction earlier = story.markers.get(0);
        story.writeMarkers();
        story.add(producer, TransactionStory.ORDERS);
        story.endInPlace(producer, true);
        story.submit(coordinator -> coordinator.complete(earlier));
        assertEquals("PrepareCommit", story.state());
    }

    @Test
    void markersAreSentOnlyForACommittedOutcome() {
        story.add(producer, TransactionStory.ORDERS);
        story.holdCommits();
        var end = story.endInPlace(producer, true);
        assertEquals(List.of(), story.markers);
        story.failOver();
        story.commit();
        assertEquals(ErrorCode.NOT_COORDINATOR, end.rejection().error());
        assertEquals(List.of(), story.markers, "the decision was lost");
        assertEquals("Ongoing", story.state());
    }

    @Test
    void theNextCoordinatorSendsTheMarkersAgain() {
        story.add(producer, TransactionStory.ORDERS);
        story.endInPlace(producer, true);
        assertEquals(1, story.markerEpoch);
        story.failOver();
        assertEquals(1, story.markers.size());
        assertEquals(2, story.markerEpoch);
        story.writeMarkers();
        assertEquals("CompleteCommit", story.state());
    }
}
