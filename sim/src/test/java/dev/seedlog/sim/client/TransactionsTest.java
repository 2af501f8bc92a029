package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.client.produce.ProducerSession;
import dev.seedlog.client.txn.TransactionalProducerState;
import dev.seedlog.sim.client.TransactionFixture.Reader;
import dev.seedlog.sim.client.TransactionFixture.Writer;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Transactions against a real broker: visibility for readers, and fencing of producers. */
class TransactionsTest {

    private final TransactionFixture t = new TransactionFixture();

    @AfterEach
    void close() {
        t.close();
    }

    @Test
    void readCommittedReturnsCompleteTransactions() {
        Writer writer = t.writer("writer", 60_000);
        Reader all = t.reader(TransactionFixture.FETCHING);
        Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
        writer.send(1);
        t.cluster.stepUntil(() -> all.values.equals(List.of(1, 1)));
        assertEquals(List.of(), committed.values);
        writer.end(true);
        t.cluster.stepUntil(() -> committed.values.equals(List.of(1, 1)));
        writer.send(2);
        writer.end(false);
        writer.send(3);
        writer.end(true);
        t.cluster.stepUntil(() -> committed.values.size() == 4 && all.values.size() == 6);
        assertEquals(List.of(1, 1, 3, 3), committed.values.stream().sorted().toList());
        assertEquals(List.of(1, 1, 2, 2, 3, 3), all.values.stream().sorted().toList());
    }

    @Test
    void aProducerIsFencedByTheNextOneWithItsTransactionalId() {
        Writer first = t.writer("writer", 60_000);
        Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
        first.send(1);
        t.cluster.runFor(Duration.ofSeconds(1));
        Writer second = t.writer("writer", 60_000);
        second.send(2);
        second.end(true);
        first.producer.commit();
        first.await(TransactionalProducerState.STOPPED);
        t.cluster.stepUntil(() -> committed.values.size() == 2);
        assertEquals(List.of(2, 2), committed.values);
    }

    @Test
    void aTransactionThatTakesTooLongIsAborted() {
        Writer slow = t.writer("slow", 2_000);
        Writer other = t.writer("other", 60_000);
        Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
        slow.send(1);
        t.cluster.runFor(Duration.ofSeconds(1));
        other.send(2);
        other.end(true);
        t.cluster.stepUntil(() -> committed.values.size() == 2);
        assertEquals(List.of(2, 2), committed.values);
        slow.producer.commit();
        slow.await(TransactionalProducerState.STOPPED);
    }

    /** The coordinator is replaced by a restart. Its late markers have the first epoch of its partition. */
    @Test
    void rejectsMarkersOfAReplacedCoordinator() {
        Writer writer = t.writer("writer", 60_000);
        Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
        t.broker.kill();
        t.broker.start();
        writer.send(1);
        writer.consume("readers", 7);
        writer.end(true);
        writer.send(2);
        writer.consume("readers", 8);
        t.cluster.runFor(Duration.ofSeconds(1));
        ProducerSession next = new ProducerSession(writer.session.producerId(), (short) (writer.session.epoch() + 1));
        for (TopicPartition partition : List.of(TransactionFixture.PARTITION, TransactionFixture.OFFSETS)) {
            assertEquals(ErrorCode.TRANSACTION_COORDINATOR_FENCED, t.late.endMarker(partition, next, true));
            assertEquals(ErrorCode.TRANSACTION_COORDINATOR_FENCED,
                    t.late.oldMarker(partition, writer.session, true));
        }
        assertEquals(7, t.late.committedOffset("readers"));
        writer.end(false);
        writer.send(3);
        writer.end(true);
        t.cluster.stepUntil(() -> committed.values.size() >= 4);
        assertEquals(List.of(1, 1, 3, 3), committed.values.stream().sorted().toList());
        assertEquals(7, t.late.committedOffset("readers"));
    }

    /** The transactions of Kafka Streams time out after ten seconds. Its clients look for another group coordinator. */
    @Test
    void clientsRetrySoonIfTheTransactionCoordinatorIsLost() {
        Writer writer = t.writer("writer", 60_000);
        writer.send(1);
        writer.consume("readers", 7);
        writer.end(true);
        t.cluster.world().network().setLatency(t.broker.machine(), t.broker.machine(), Nanos.ofSeconds(60),
                Nanos.ofSeconds(60));
        long lostNanos = t.cluster.nowNanos();
        var batch = t.late.beginProduce(writer.transactionalId, writer.session, 0);
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE,
                t.late.commitOffset(writer.transactionalId, writer.session, "readers", 8));
        assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, t.late.await(batch));
        assertTrue(t.cluster.nowNanos() - lostNanos < Nanos.ofSeconds(7));
    }

    /** Seed 20261225306609. A restarted broker has no producer ids, and gets both requests concurrently. */
    @Test
    void anInitThatWaitedForProducerIdsDoesNotFenceAnotherOne() {
        t.writer("writer", 60_000);
        t.broker.kill();
        t.broker.start();
        t.cluster.runFor(Duration.ofSeconds(10));
        SingleRequests first = t.anotherClient();
        SingleRequests second = t.anotherClient();
        t.broker.pause();
        var one = first.beginInit("new");
        var other = second.beginInit("new");
        t.cluster.runFor(Duration.ofMillis(100));
        t.broker.resume();
        assertEquals(EnumSet.of(ErrorCode.NONE, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS),
                EnumSet.of(first.await(one), second.await(other)));
    }

    @Test
    void aTransactionEndsWithoutDeletedTopicsAndGroups() {
        Writer writer = t.writer("writer", 60_000);
        writer.send(1);
        writer.consume("readers", 7);
        t.cluster.runFor(Duration.ofSeconds(1));
        assertEquals(ErrorCode.NONE, t.cluster.call(GroupCalls.delete("readers")).error());
        assertEquals(ErrorCode.NONE, t.cluster.call(TopicCalls.delete("orders")).error());
        writer.end(true);
        assertEquals(ErrorCode.NONE, t.cluster.call(TopicCalls.create("orders", 2, (short) 1, Map.of())).error());
        // The first transaction is aborted, because the producer still has the id of the deleted topic.
        writer.send(2);
        writer.end(true);
        writer.send(3);
        writer.end(true);
        Reader committed = t.reader(TransactionFixture.FETCHING.committedOnly());
        t.cluster.stepUntil(() -> committed.values.size() >= 2);
        assertEquals(List.of(3, 3), committed.values);
        assertEquals(-1, t.late.committedOffset("readers"));
    }
}
