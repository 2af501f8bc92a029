package dev.seedlog.client.produce;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.ClusterView;
import dev.seedlog.env.Timer;
import dev.seedlog.record.Compression;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The number of batches of a partition that a producer has in flight. */
class PartitionQueueTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final ProducerSession SESSION = new ProducerSession(7, (short) 0);
    private static final ClusterView.Leader LEADER = new ClusterView.Leader(1, 4);
    private static final ClusterView.Leader NEXT_LEADER = new ClusterView.Leader(1, 5);

    private final ProducerBatch first = batch();
    private final ProducerBatch second = batch();
    private final ProducerBatch third = batch();
    private final List<Long> delays = new ArrayList<>();

    @Test
    void anIdempotentProducerSendsOneBatchUntilALeaderHasAcknowledgedOne() {
        PartitionQueue queue = queue(true);
        send(queue, first);
        assertNull(queue.sendable(), "a new leader would accept the second batch without the first");
        // The connection is lost. The next leader gets this batch first, and alone.
        first.returned(false);
        send(queue, first);
        assertNull(queue.sendable());

        queue.acknowledged(first);
        send(queue, second);
        send(queue, third);
    }

    @Test
    void theNextLeaderGetsOneBatchUntilItHasAcknowledgedOne() {
        PartitionQueue queue = queue(true);
        send(queue, first);
        queue.acknowledged(first);
        queue.setLeader(NEXT_LEADER);
        send(queue, second, NEXT_LEADER);
        assertNull(queue.sendable(), "a leader that lost its log would accept the third batch without the second");
        queue.acknowledged(second);
        send(queue, third, NEXT_LEADER);
    }

    @Test
    void ignoresLateAcknowledgementsOfTheFormerLeader() {
        PartitionQueue queue = queue(true);
        send(queue, first);
        queue.setLeader(NEXT_LEADER);
        queue.acknowledged(first);
        send(queue, second, NEXT_LEADER);
        assertNull(queue.sendable());
    }

    @Test
    void afterAnAttemptFailedOneBatchIsSentUntilTheNextAcknowledgement() {
        PartitionQueue queue = queue(true);
        send(queue, first);
        queue.acknowledged(first);
        send(queue, second);
        second.returned(true);
        queue.failed();
        send(queue, second);
        assertNull(queue.sendable(), "the leader rejected the second batch and may accept the third without it");
        queue.acknowledged(second);
        send(queue, third);
    }

    @Test
    void aNewSessionBeginsWithOneBatchAgain() {
        PartitionQueue queue = queue(true);
        send(queue, first);
        queue.acknowledged(first);
        queue.removeSent();
        send(queue, second);
        assertNull(queue.sendable());
    }

    @Test
    void batchesStayWithinTheProducerStateOfTheLeader() {
        PartitionQueue queue = queue(true);
        send(queue, first);
        queue.acknowledged(first);
        send(queue, second);
        // The second one times out, and those after it are acknowledged while it is sent again.
        List<ProducerBatch> behind = List.of(third, batch(), batch(), batch());
        behind.subList(1, 4).forEach(queue::add);
        behind.forEach(batch -> {
            send(queue, batch);
            queue.acknowledged(batch);
        });
        ProducerBatch last = batch();
        queue.add(last);
        assertNull(queue.sendable(), "the leader remembers five batches and would append the second again");
        queue.acknowledged(second);
        send(queue, last);
    }

    @Test
    void aProducerWithoutSequencesSendsUpToItsInFlightLimit() {
        PartitionQueue queue = queue(false);
        send(queue, first);
        send(queue, second);
        send(queue, third);
    }

    @Test
    void theDelayDoublesUntilABatchIsAcknowledged() {
        PartitionQueue queue = queue(true);
        for (int i = 0; i < 6; i++) {
            queue.backOff();
        }
        assertEquals(List.of(1000L, 2000L, 4000L, 8000L, 10_000L, 10_000L), delays);
        queue.acknowledged(first);
        queue.backOff();
        assertEquals(1000L, delays.getLast());
    }

    private PartitionQueue queue(boolean idempotent) {
        PartitionQueue queue = new PartitionQueue(ORDERS,
                new ProducerSettings((short) -1, idempotent, 5, 1000, 1000), new PassedDelay());
        queue.setLeader(LEADER);
        queue.add(first);
        queue.add(second);
        queue.add(third);
        return queue;
    }

    private static ProducerBatch batch() {
        return new ProducerBatch(ORDERS, Compression.NONE, 0, List.of(BufferSlice.EMPTY));
    }

    private static void send(PartitionQueue queue, ProducerBatch batch) {
        send(queue, batch, LEADER);
    }

    private static void send(PartitionQueue queue, ProducerBatch batch, ClusterView.Leader leader) {
        assertSame(batch, queue.sendable());
        batch.built(SESSION, 0, BufferSlice.EMPTY);
        batch.sent(Uuid.ZERO, leader);
    }

    /** A delay that expires immediately. */
    private final class PassedDelay implements Timer {
        @Override
        public void startIn(long delayNanos) {
            delays.add(delayNanos);
        }

        @Override
        public void stop() {
            // It never runs.
        }

        @Override
        public boolean armed() {
            return false;
        }
    }
}
