package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.produce.ProducerSession;
import dev.seedlog.client.txn.TransactionalProducerState;
import dev.seedlog.sim.client.TransactionFixture.Reader;
import dev.seedlog.sim.client.TransactionFixture.Writer;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Bugs of Apache Kafka and similar systems that violated the atomicity of transactions. Each test creates the moment in
 * which one of them does harm. {@code ScenarioTrials} plants it, and {@code TransactionBug} names its check.
 */
class KnownTransactionBugsTest {

    private static final TopicPartition PARTITION = TransactionFixture.PARTITION;
    private static final TopicPartition OFFSETS = TransactionFixture.OFFSETS;
    private static final long MILLI = Nanos.ofMillis(1);

    private static ProducerSession nextEpoch(ProducerSession session) {
        return new ProducerSession(session.producerId(), (short) (session.epoch() + 1));
    }

    /** Sets the latency of the broker's connections to itself, which coordinators and leaders use. */
    private static void slowInside(TransactionFixture t, long latencyMs) {
        t.cluster.world().network().setLatency(t.broker.machine(), t.broker.machine(), latencyMs * MILLI,
                latencyMs * MILLI);
    }

    /** KAFKA-17754 */
    @Test
    void aDelayedEndOfATransactionDoesNotEndTheNextOne() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer writer = t.writer("writer", 60_000);
            Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
            ProducerSession first = writer.session;
            writer.send(1);
            writer.end(true);
            writer.send(2);
            t.cluster.runFor(Duration.ofSeconds(1));
            assertNotEquals(first, writer.session);
            t.late.end(writer.transactionalId, first, true);
            t.late.end(writer.transactionalId, first, false);
            t.cluster.runFor(Duration.ofSeconds(1));
            assertEquals(List.of(1, 1), committed.values, "the second transaction stays open");
            writer.end(true);
            t.cluster.stepUntil(() -> committed.values.size() == 4);
        }
    }

    /** KAFKA-14884: otherwise the last stable offset would wait for this batch for ever. */
    @Test
    void aVerifiedBatchIsNotAppendedAfterTheMarkerOfItsTransaction() {
        try (TransactionFixture t = new TransactionFixture(0)) {
            Writer writer = t.writer("writer", 60_000);
            writer.send(1);
            writer.end(true);
            assertEquals(ErrorCode.NONE, t.late.addPartition(writer.transactionalId, writer.session));
            slowInside(t, 200);
            var batch = t.late.beginProduce(writer.transactionalId, writer.session, 1);
            t.cluster.runFor(Duration.ofMillis(300));
            // The coordinator has confirmed the transaction, but the leader does not know it yet.
            slowInside(t, 1);
            assertEquals(ErrorCode.NONE, t.late.end(writer.transactionalId, writer.session, false));
            assertEquals(ErrorCode.INVALID_TXN_STATE, t.late.await(batch), "the batch after the marker is rejected");
            assertEquals(3, t.late.lastStableOffset(), "a record and two markers");
        }
    }

    /** KAFKA-19999: otherwise the coordinator would repeat the marker for ever. */
    @Test
    void aMarkerWhoseResponseWasLostIsAcceptedAgain() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer writer = t.writer("writer", 60_000);
            Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
            writer.send(1);
            t.cluster.runFor(Duration.ofSeconds(1));
            assertEquals(ErrorCode.NONE, t.late.endMarker(PARTITION, nextEpoch(writer.session), true));
            assertEquals(ErrorCode.NONE, t.late.endMarker(PARTITION, nextEpoch(writer.session), true),
                    "the repeated marker is accepted");
            writer.end(true);
            writer.send(2);
            writer.end(true);
            t.cluster.stepUntil(() -> committed.values.size() == 4);
            assertEquals(List.of(1, 1, 2, 2), committed.values.stream().sorted().toList());
        }
    }

    /** KAFKA-18575: the marker that arrives in between belongs to the previous transaction. */
    @Test
    void aTransactionBeginsWhileTheMarkersOfTheLastOneAreWritten() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer writer = t.writer("writer", 60_000);
            Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
            slowInside(t, 20);
            writer.send(1);
            writer.end(true);
            writer.send(2);
            writer.end(true);
            t.cluster.stepUntil("both transactions are visible", () -> committed.values.size() == 4);
        }
    }

    /** KAFKA-18575: the marker of the previous transaction carries the epoch of the next transaction. */
    @Test
    void aMarkerOfThePreviousTransactionDoesNotInvalidateAVerification() {
        try (TransactionFixture t = new TransactionFixture()) {
            ProducerSession first = t.writer("writer", 60_000).session;
            // The transaction is empty, so the test decides when the partition gets its marker.
            ProducerSession second = t.late.endForNext("writer", first, false);
            SingleRequests coordinator = t.anotherClient();
            t.cluster.runFor(Duration.ofSeconds(1));
            slowInside(t, 200);
            var waiting = t.late.beginProduce("writer", second, 0);
            t.cluster.runFor(Duration.ofMillis(50));
            assertEquals(ErrorCode.NONE, coordinator.endMarker(PARTITION, second, false));
            assertEquals(ErrorCode.NONE, t.late.await(waiting), "the next transaction's batch is appended");
        }
    }

    /** KAFKA-17507: otherwise the next transaction would read the same records again. */
    @Test
    void theOffsetsOfATransactionAreKnownWhenItsMarkerGetsAResponse() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer writer = t.writer("writer", 60_000);
            writer.producer.begin();
            writer.consume("readers", 7);
            t.cluster.runFor(Duration.ofSeconds(1));
            assertEquals(-1, t.late.committedOffset("readers"));
            assertEquals(ErrorCode.NONE, t.late.endMarker(OFFSETS, nextEpoch(writer.session), true));
            assertEquals(7, t.late.committedOffset("readers"), "the marker commits the offset");
        }
    }

    /** KAFKA-19367 */
    @Test
    void aTakeoverDuringATransactionUsesOneEpochToFenceAndOneForItself() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer first = t.writer("writer", 60_000);
            first.send(1);
            t.cluster.runFor(Duration.ofSeconds(1));
            Writer second = t.writer("writer", 60_000);
            assertEquals(nextEpoch(nextEpoch(first.session)), second.session, "the takeover uses two epochs");
        }
    }

    /** KAFKA-18660 */
    @Tag("slow")
    @Test
    void theLastEpochOfAProducerIdIsFollowedByAnotherId() {
        // The oracle reads the coordinator's active segment after each of the 32,000 transactions.
        var smallSegments = TestClients.singleBroker().config("transaction.state.log.segment.bytes", "1048576");
        try (TransactionFixture t = new TransactionFixture(smallSegments, 1, 2)) {
            Writer writer = t.writer("writer", 60_000);
            Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
            ProducerSession last =
                    t.late.advanceToEpoch((short) (Short.MAX_VALUE - 1), writer.transactionalId, writer.session);
            assertEquals(ErrorCode.NONE, t.late.produce(writer.transactionalId, last, 0));
            ProducerSession next = t.late.endForNext(writer.transactionalId, last, true);
            assertNotEquals(last.producerId(), next.producerId(), "the producer id is new");
            assertEquals(next, t.late.endForNext(writer.transactionalId, last, true), "the response was lost");
            assertEquals(ErrorCode.NONE, t.late.produce(writer.transactionalId, next, 0));
            assertEquals(ErrorCode.NONE, t.late.end(writer.transactionalId, next, true));
            t.cluster.stepUntil(() -> committed.values.size() == 2);
        }
    }

    /** KAFKA-9144: otherwise a late marker would end the next transaction of this producer id. */
    @Test
    void aProducerIsRememberedForItsWholeTimeAfterAMarker() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer writer = t.writer("writer", 60_000);
            ProducerSession first = writer.session;
            writer.send(1);
            t.cluster.runFor(Duration.ofSeconds(15));
            writer.end(true);
            t.cluster.runFor(Duration.ofSeconds(10));
            assertEquals(ErrorCode.INVALID_PRODUCER_EPOCH, t.late.oldMarker(PARTITION, first, false),
                    "the producer is still known");
        }
    }

    /** KAFKA-18202 */
    @Test
    void aTransactionBeginsWithTheFirstSequenceNumber() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer writer = t.writer("writer", 60_000);
            assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                    t.late.produce(writer.transactionalId, writer.session, 5), "a later first sequence is rejected");
            assertEquals(ErrorCode.NONE, t.late.produce(writer.transactionalId, writer.session, 0));
        }
    }

    /** The reverse of KAFKA-18202: its first batches may have been deleted, and its state with them. */
    @Test
    void anIdempotentProducerThatIsUnknownContinuesWithItsSequence() {
        try (TransactionFixture t = new TransactionFixture()) {
            ProducerSession idempotent = new ProducerSession(77, (short) 0);
            assertEquals(ErrorCode.NONE, t.late.await(t.late.beginProduce(null, idempotent, 5)),
                    "the unknown producer is accepted");
            assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                    t.late.await(t.late.beginProduce(null, idempotent, 7)));
        }
    }

    /** Otherwise only the offsets, which are added later, would be committed. */
    @Test
    void aCoordinatorThatTakesOverKnowsThePartitionsOfTheTransaction() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer writer = t.writer("writer", 60_000);
            writer.send(1);
            t.cluster.runFor(Duration.ofSeconds(1));
            t.broker.kill();
            t.broker.start();
            writer.consume("readers", 7);
            writer.end(true);
            Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
            t.cluster.stepUntil("the records from before the restart are visible", () -> committed.values.size() == 2);
            assertEquals(7, t.late.committedOffset("readers"));
        }
    }

    /** The marker was sent before the producer got its next epoch, and arrives late. */
    @Test
    void anAbortOfAnEarlierEpochDoesNotEndTheTransaction() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer writer = t.writer("writer", 60_000);
            Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
            ProducerSession first = writer.session;
            writer.send(1);
            writer.end(true);
            writer.send(2);
            t.cluster.runFor(Duration.ofSeconds(1));
            assertEquals(ErrorCode.INVALID_PRODUCER_EPOCH, t.late.oldMarker(PARTITION, first, false),
                    "the marker of the earlier epoch is rejected");
            writer.end(true);
            t.cluster.stepUntil(() -> committed.values.size() == 4);
        }
    }

    @Test
    void aCommitThatIsRepeatedSucceedsAgain() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer writer = t.writer("writer", 60_000);
            ProducerSession first = writer.session;
            writer.send(1);
            writer.end(true);
            assertEquals(ErrorCode.NONE, t.late.end(writer.transactionalId, first, true),
                    "the repeated commit succeeds");
        }
    }

    @Test
    void theLastStableOffsetIsTheFirstOfAllOpenTransactions() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer first = t.writer("first", 60_000);
            Writer second = t.writer("second", 60_000);
            first.send(1);
            t.cluster.runFor(Duration.ofSeconds(1));
            second.send(2);
            t.cluster.runFor(Duration.ofSeconds(1));
            assertEquals(0, t.late.lastStableOffset(), "the first open record is not stable");
            second.end(true);
            t.cluster.runFor(Duration.ofSeconds(1));
            assertEquals(0, t.late.lastStableOffset());
            second.send(3);
            t.cluster.runFor(Duration.ofSeconds(1));
            first.end(true);
            t.cluster.runFor(Duration.ofSeconds(1));
            assertEquals(3, t.late.lastStableOffset());
            second.end(true);
            t.cluster.runFor(Duration.ofSeconds(1));
            assertEquals(6, t.late.lastStableOffset());
        }
    }

    /** The fetch has searched for records and for aborted transactions before there were any. */
    @Test
    void aDelayedFetchReturnsTransactionsAbortedMeanwhile() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer writer = t.writer("writer", 60_000);
            Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
            t.cluster.runFor(Duration.ofSeconds(1));
            writer.send(1);
            t.cluster.runFor(Duration.ofMillis(100));
            writer.end(false);
            writer.send(2);
            writer.end(true);
            t.cluster.stepUntil(() -> committed.values.size() >= 2);
            assertEquals(List.of(2, 2), committed.values, "the aborted records are hidden");
        }
    }

    /** Each transaction counts from 0, so its first batch looks like that of the one before. */
    @Test
    void aBatchIsNoDuplicateOfOneInAnAbortedTransaction() {
        try (TransactionFixture t = new TransactionFixture()) {
            Writer writer = t.writer("writer", 60_000);
            Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
            writer.send(1);
            t.cluster.runFor(Duration.ofSeconds(1));
            writer.end(false);
            writer.send(2);
            writer.end(true);
            t.cluster.stepUntil("the second transaction is visible", () -> committed.values.equals(List.of(2, 2)));
            assertEquals(TransactionalProducerState.READY, writer.producer.state());
        }
    }

    /** An abort makes librdkafka reuse the sequences of a batch whose response was lost, in the same epoch. */
    @Test
    void aSequenceOfAnAbortedTransactionIsNotAcknowledgedAgain() {
        try (TransactionFixture t = new TransactionFixture(0)) {
            Writer writer = t.writer("writer", 60_000);
            String id = writer.transactionalId;
            assertEquals(ErrorCode.NONE, t.late.addPartition(id, writer.session));
            assertEquals(ErrorCode.NONE, t.late.produce(id, writer.session, 0));
            assertEquals(ErrorCode.NONE, t.late.produce(id, writer.session, 0), "a retry");
            assertEquals(ErrorCode.NONE, t.late.end(id, writer.session, false));
            assertEquals(ErrorCode.NONE, t.late.addPartition(id, writer.session));
            assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, t.late.produce(id, writer.session, 0),
                    "the aborted sequence is rejected");
            assertEquals(ErrorCode.NONE, t.late.produce(id, writer.session, 1));
            assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, t.late.produce(id, writer.session, 0));
        }
    }
}
