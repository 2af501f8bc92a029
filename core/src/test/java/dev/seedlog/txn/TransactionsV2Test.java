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

    private final TransactionScenario scenario = new TransactionScenario();
    private final ProducerIdAndEpoch first = scenario.init();

    @Test
    void eachTransactionHasAnEpochOfItsOwn() {
        assertEquals(new ProducerIdAndEpoch(1_000, (short) 0), first);
        scenario.add(first, TransactionScenario.ORDERS);
        ProducerIdAndEpoch second = scenario.end(first, true).response();
        assertEquals(first.next(), second);
        assertEquals("PrepareCommit", scenario.state());
        assertEquals(second, scenario.markers.get(0).producer(), "the markers fence the first epoch");
        scenario.writeMarkers();
        assertEquals("CompleteCommit", scenario.state());

        scenario.add(second, TransactionScenario.ORDERS);
        assertEquals(second.next(), scenario.end(second, false).response());
        scenario.writeMarkers();
        assertEquals("CompleteAbort", scenario.state());
    }

    /** KAFKA-17754 */
    @Test
    void aDelayedEndDoesNotEndTheNextTransaction() {
        scenario.add(first, TransactionScenario.ORDERS);
        ProducerIdAndEpoch second = scenario.end(first, true).response();
        scenario.writeMarkers();
        scenario.add(second, TransactionScenario.REFUNDS);

        assertEquals(ErrorCode.PRODUCER_FENCED, scenario.end(first, true).rejection().error());
        assertEquals(ErrorCode.PRODUCER_FENCED, scenario.end(first, false).rejection().error());
        assertEquals("Ongoing", scenario.state());
    }

    @Test
    void aRepeatedEndIsAcknowledged() {
        scenario.add(first, TransactionScenario.ORDERS);
        ProducerIdAndEpoch second = scenario.end(first, true).response();
        assertEquals(second, scenario.end(first, true).response(), "while markers are written");
        scenario.writeMarkers();
        assertEquals(second, scenario.end(first, true).response(), "afterwards");
        scenario.failOver();
        assertEquals(second, scenario.end(first, true).response(), "by the next coordinator");
        assertEquals(ErrorCode.INVALID_TXN_STATE, scenario.end(first, false).rejection().error(), "it was committed");
        assertEquals(List.of(), scenario.markers);
    }

    @Test
    void anAbortWithoutPartitionsRaisesTheEpochImmediately() {
        ProducerIdAndEpoch second = scenario.end(first, false).response();
        assertEquals("CompleteAbort", scenario.state());
        assertEquals(first.next(), second);
        assertEquals(ErrorCode.PRODUCER_FENCED, scenario.add(first, TransactionScenario.ORDERS).rejection().error(),
                "a partition that a delayed batch wants to add");
        assertEquals(ErrorCode.INVALID_TXN_STATE, scenario.end(second, true).rejection().error());
        assertEquals(List.of(), scenario.markers);
    }

    @Test
    void theNextTransactionWaitsForTheMarkersOfTheLast() {
        scenario.add(first, TransactionScenario.ORDERS);
        ProducerIdAndEpoch second = scenario.end(first, true).response();
        RecordingReply<ErrorCode> orders = scenario.add(second, TransactionScenario.ORDERS);
        RecordingReply<ErrorCode> refunds = scenario.add(second, TransactionScenario.REFUNDS);
        assertFalse(orders.isDone());
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, scenario.end(second, false).rejection().error());
        assertEquals(ErrorCode.PRODUCER_FENCED, scenario.add(first, TransactionScenario.ORDERS).rejection().error());
        scenario.writeMarkers();
        assertEquals(List.of(ErrorCode.NONE, ErrorCode.NONE), List.of(orders.response(), refunds.response()));
        assertEquals("Ongoing", scenario.state());
        scenario.end(second, true);
        assertEquals(Set.of(TransactionScenario.ORDERS, TransactionScenario.REFUNDS),
                scenario.markers.get(0).partitions());
    }

    @Test
    void aPartitionWaitsOnlyShortlyForMarkers() {
        scenario.add(first, TransactionScenario.ORDERS);
        ProducerIdAndEpoch second = scenario.end(first, true).response();
        RecordingReply<ErrorCode> waiting = scenario.add(second, TransactionScenario.ORDERS);
        scenario.pass(30);
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, waiting.rejection().error());
        RecordingReply<ErrorCode> abandoned = scenario.add(second, TransactionScenario.ORDERS);
        scenario.failOver();
        assertEquals(ErrorCode.NOT_COORDINATOR, abandoned.rejection().error());
        scenario.writeMarkers();
        assertEquals("CompleteCommit", scenario.state(), "no partition was added");
    }

    /** KAFKA-18660 */
    @Test
    void theLastEpochIsFollowedByAnotherId() {
        ProducerIdAndEpoch last = exhaust();
        scenario.add(last, TransactionScenario.ORDERS);
        ProducerIdAndEpoch next = scenario.end(last, true).response();
        assertEquals(0, next.epoch());
        assertTrue(next.id() != last.id(), "the producer gets a new id");
        assertEquals(last.next(), scenario.markers.get(0).producer(), "the markers have the old id");
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, scenario.end(next, false).rejection().error());
        assertEquals(next, scenario.end(last, true).response());
        scenario.writeMarkers();
        assertEquals(next, scenario.end(last, true).response(), "the response was lost");
        scenario.failOver();
        assertEquals(next, scenario.end(last, true).response(), "by the next coordinator");
        assertEquals(ErrorCode.NONE, scenario.add(next, TransactionScenario.ORDERS).response());
    }

    @Test
    void withoutAnotherIdTheLastEpochIsNotEnded() {
        ProducerIdAndEpoch last = exhaust();
        scenario.add(last, TransactionScenario.ORDERS);
        scenario.hasIds = false;
        assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, scenario.end(last, true).rejection().error());
        scenario.pass(TransactionScenario.TIMEOUT_MS + TransactionScenario.TIMEOUT_CHECK_MS);
        assertEquals("Ongoing", scenario.state());
        scenario.hasIds = true;
        scenario.pass(TransactionScenario.TIMEOUT_CHECK_MS);
        assertEquals("PrepareAbort", scenario.state());
        assertEquals(0, scenario.end(last, false).response().epoch(), "no client gets the epoch that fences");
    }

    /** Aborts without partitions, until no client may have a higher epoch. */
    private ProducerIdAndEpoch exhaust() {
        ProducerIdAndEpoch producer = first;
        while (!producer.isExhausted()) {
            producer = scenario.end(producer, false).response();
        }
        return producer;
    }

    @Test
    void aPartitionIsVerifiedForItsTransactionOnly() {
        scenario.add(first, TransactionScenario.ORDERS);
        assertEquals(Set.of(TransactionScenario.ORDERS), verify(first).response());
        ProducerIdAndEpoch second = scenario.end(first, true).response();
        assertEquals(ErrorCode.PRODUCER_FENCED, verify(first).rejection().error());
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, verify(second).rejection().error());
        scenario.writeMarkers();
        assertEquals(Set.of(), verify(second).response());
    }

    private RecordingReply<SortedSet<TopicPartition>> verify(ProducerIdAndEpoch producer) {
        return scenario.submit(coordinator -> coordinator.verify(TransactionScenario.ID, producer,
                List.of(TransactionScenario.ORDERS, TransactionScenario.REFUNDS)));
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
