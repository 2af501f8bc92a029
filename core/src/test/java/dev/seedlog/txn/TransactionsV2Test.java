package dev.seedlog.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.coordinator.TransactionLogValue;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;

/** Transactions of clients that get a new epoch with each (KIP-890). */
class TransactionsV2Test {

    private final TransactionStory story = new TransactionStory();
    private final ProducerIdAndEpoch first = story.init();

    @Test
    void eachTransactionHasAnEpochOfItsOwn() {
        assertEquals(new ProducerIdAndEpoch(1_000, (short) 0), first);
        story.add(first, TransactionStory.ORDERS);
        ProducerIdAndEpoch second = story.end(first, true).response();
        assertEquals(first.next(), second);
        assertEquals("PrepareCommit", story.state());
        assertEquals(second, story.markers.get(0).producer(), "the markers fence the first epoch");
        story.writeMarkers();
        assertEquals("CompleteCommit", story.state());

        story.add(second, TransactionStory.ORDERS);
        assertEquals(second.next(), story.end(second, false).response());
        story.writeMarkers();
        assertEquals("CompleteAbort", story.state());
    }

    /** KAFKA-17754 */
    @Test
    void aDelayedEndDoesNotEndTheNextTransaction() {
        story.add(first, TransactionStory.ORDERS);
        ProducerIdAndEpoch second = story.end(first, true).response();
        story.writeMarkers();
        story.add(second, TransactionStory.REFUNDS);

        assertEquals(ErrorCode.PRODUCER_FENCED, story.end(first, true).rejection().error());
        assertEquals(ErrorCode.PRODUCER_FENCED, story.end(first, false).rejection().error());
        assertEquals("Ongoing", story.state());
    }

    @Test
    void aRepeatedEndIsAcknowledged() {
        story.add(first, TransactionStory.ORDERS);
        ProducerIdAndEpoch second = story.end(first, true).response();
        assertEquals(second, story.end(first, true).response(), "while markers are written");
        story.writeMarkers();
        assertEquals(second, story.end(first, true).response(), "afterwards");
        story.failOver();
        assertEquals(second, story.end(first, true).response(), "by the next coordinator");
        assertEquals(ErrorCode.INVALID_TXN_STATE, story.end(first, false).rejection().error(), "it was committed");
        assertEquals(List.of(), story.markers);
    }

    @Test
    void anAbortWithoutPartitionsRaisesTheEpochAtOnce() {
        ProducerIdAndEpoch second = story.end(first, false).response();
        assertEquals("CompleteAbort", story.state());
        assertEquals(first.next(), second);
        assertEquals(ErrorCode.PRODUCER_FENCED, story.add(first, TransactionStory.ORDERS).rejection().error(),
                "a partition that a delayed batch wants to add");
        assertEquals(ErrorCode.INVALID_TXN_STATE, story.end(second, true).rejection().error());
        assertEquals(List.of(), story.markers);
    }

    @Test
    void theNextTransactionWaitsForTheMarkersOfTheLast() {
        story.add(first, TransactionStory.ORDERS);
        ProducerIdAndEpoch second = story.end(first, true).response();
        RecordingReply<ErrorCode> orders = story.add(second, TransactionStory.ORDERS);
        RecordingReply<ErrorCode> refunds = story.add(second, TransactionStory.REFUNDS);
        assertFalse(orders.isDone());
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, story.end(second, false).rejection().error());
        assertEquals(ErrorCode.PRODUCER_FENCED, story.add(first, TransactionStory.ORDERS).rejection().error());
        story.writeMarkers();
        assertEquals(List.of(ErrorCode.NONE, ErrorCode.NONE), List.of(orders.response(), refunds.response()));
        assertEquals("Ongoing", story.state());
        story.end(second, true);
        assertEquals(Set.of(TransactionStory.ORDERS, TransactionStory.REFUNDS), story.markers.get(0).partitions());
    }

    @Test
    void aPartitionWaitsOnlyShortlyForMarkers() {
        story.add(first, TransactionStory.ORDERS);
        ProducerIdAndEpoch second = story.end(first, true).response();
        RecordingReply<ErrorCode> waiting = story.add(second, TransactionStory.ORDERS);
        story.pass(30);
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, waiting.rejection().error());
        RecordingReply<ErrorCode> abandoned = story.add(second, TransactionStory.ORDERS);
        story.failOver();
        assertEquals(ErrorCode.NOT_COORDINATOR, abandoned.rejection().error());
        story.writeMarkers();
        assertEquals("CompleteCommit", story.state(), "no partition was added");
    }

    /** KAFKA-18660 */
    @Test
    void theLastEpochIsFollowedByAnotherId() {
        ProducerIdAndEpoch last = exhaust();
        story.add(last, TransactionStory.ORDERS);
        ProducerIdAndEpoch next = story.end(last, true).response();
        assertEquals(0, next.epoch());
        assertTrue(next.id() != last.id(), "the producer gets a new id");
        assertEquals(last.next(), story.markers.get(0).producer(), "the markers have the old id");
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, story.end(next, false).rejection().error());
        assertEquals(next, story.end(last, true).response());
        story.writeMarkers();
        assertEquals(next, story.end(last, true).response(), "the response was lost");
        story.failOver();
        assertEquals(next, story.end(last, true).response(), "by the next coordinator");
        assertEquals(ErrorCode.NONE, story.add(next, TransactionStory.ORDERS).response());
    }

    @Test
    void withoutAnotherIdTheLastEpochIsNotEnded() {
        ProducerIdAndEpoch last = exhaust();
        story.add(last, TransactionStory.ORDERS);
        story.hasIds = false;
        assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, story.end(last, true).rejection().error());
        story.pass(TransactionStory.TIMEOUT_MS + TransactionStory.TIMEOUT_CHECK_MS);
        assertEquals("Ongoing", story.state());
        story.hasIds = true;
        story.pass(TransactionStory.TIMEOUT_CHECK_MS);
        assertEquals("PrepareAbort", story.state());
        assertEquals(0, story.end(last, false).response().epoch(), "no client gets the epoch that fences");
    }

    /** Aborts without partitions, until no client may have a higher epoch. */
    private ProducerIdAndEpoch exhaust() {
        ProducerIdAndEpoch producer = first;
        while (!producer.isExhausted()) {
            producer = story.end(producer, false).response();
        }
        return producer;
    }

    @Test
    void aPartitionIsVerifiedForItsTransactionOnly() {
        story.add(first, TransactionStory.ORDERS);
        assertEquals(Set.of(TransactionStory.ORDERS), verify(first).response());
        ProducerIdAndEpoch second = story.end(first, true).response();
        assertEquals(ErrorCode.PRODUCER_FENCED, verify(first).rejection().error());
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, verify(second).rejection().error());
        story.writeMarkers();
        assertEquals(Set.of(), verify(second).response());
    }

    private RecordingReply<SortedSet<TopicPartition>> verify(ProducerIdAndEpoch producer) {
        return story.submit(coordinator -> coordinator.verify(TransactionStory.ID, producer,
                List.of(TransactionStory.ORDERS, TransactionStory.REFUNDS)));
    }

    /** Apache Kafka stores the producer id as the previous one, too. */
    @Test
    void findsTheEndingProducerInRecordsOfKafka() {
        TransactionLogValue value = TransactionLogValue.builder().producerId(7).producerEpoch((short) 3)
                .previousProducerId(7).transactionStatus(TransactionState.COMPLETE_COMMIT.id())
                .clientTransactionVersion((short) 2).build();
        assertEquals(new ProducerIdAndEpoch(7, (short) 2), new Transaction("payments", value).endedBy());
    }

    /** The marker then has the producer's own epoch, which partitions reject in the second protocol. */
    @Test
    void theFirstProtocolEndsATransactionThatBeganInTheSecondOne() {
        TransactionLogValue value = TransactionLogValue.builder().producerId(7).producerEpoch((short) 3)
                .transactionStatus(TransactionState.ONGOING.id()).clientTransactionVersion((short) 2).build();
        assertFalse(new Transaction("payments", value).prepared(true, 0).usesTransactionV2());
    }
}
