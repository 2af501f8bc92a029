package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.group.ConsumerGroupMetadata;
import dev.seedlog.client.group.GroupGeneration;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.client.produce.ProducerListener;
import dev.seedlog.client.produce.ProducerSession;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.client.txn.TransactionListener;
import dev.seedlog.client.txn.TransactionSettings;
import dev.seedlog.client.txn.TransactionalProducer;
import dev.seedlog.client.txn.TransactionalProducerState;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The requests of a transactional producer to a {@link FakeCoordinator}. */
class TransactionalProducerTest {

    private static final long BACKOFF_NANOS = 20_000_000;
    private static final ConsumerGroupMetadata GROUP =
            new ConsumerGroupMetadata("readers", new GroupGeneration(3, "member"), null);

    private final SimWorld world = new SimWorld(1);
    private final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final List<String> events = new ArrayList<>();
    private FakeCoordinator coordinator;
    private TransactionalProducer producer;

    @AfterEach
    void close() {
        codecs.close();
    }

    private void start(int transactionVersion) {
        world.node("broker").start(1, (env, control) -> {
            coordinator = new FakeCoordinator(env, transactionVersion);
            return coordinator;
        });
        world.node("client").start(1, TestClients.program("client", Map.of(), (shard, cluster) -> {
            cluster.want(List.of(FakeCoordinator.PARTITION.topic()));
            producer = new TransactionalProducer(shard, cluster,
                    new ProducerSettings((short) -1, true, 5, 1_000, BACKOFF_NANOS),
                    new TransactionSettings("payments", 10_000, BACKOFF_NANOS),
                    new BatchBuilder(codecs, CompressionLevels.DEFAULT), new Batches(), new Transactions());
        }));
        await(TransactionalProducerState.READY);
        coordinator.requests.clear();
        events.clear();
    }

    private void await(TransactionalProducerState state) {
        assertTrue(world.runUntil(() -> producer != null && producer.state() == state, Nanos.ofSeconds(30)),
                () -> producer.state() + " after " + coordinator.requests);
    }

    private void send() {
        producer.add(new ProducerBatch(FakeCoordinator.PARTITION, Compression.NONE, 1_000,
                List.of(BufferSlice.of(new byte[] {1}), BufferSlice.of(new byte[] {2}))));
        producer.advance();
    }

    private void commit() {
        producer.begin();
        send();
        producer.commit();
        await(TransactionalProducerState.READY);
    }

    @Test
    void theOlderProtocolAddsPartitionsAndKeepsTheEpoch() {
        start(1);
        commit();
        commit();
        assertEquals(List.of("AddPartitionsToTxn 3: orders", "Produce 11: payments in epoch 0 from 0",
                "EndTxn 4: commit in epoch 0", "AddPartitionsToTxn 3: orders",
                "Produce 11: payments in epoch 0 from 2", "EndTxn 4: commit in epoch 0"), coordinator.requests);
        assertEquals(List.of("committed", "ready", "committed", "ready"), events);
    }

    @Test
    void theNewerProtocolAddsNoPartitionsAndRaisesTheEpoch() {
        start(2);
        commit();
        commit();
        assertEquals(List.of("Produce 13: payments in epoch 0 from 0", "EndTxn 5: commit in epoch 0",
                "Produce 13: payments in epoch 1 from 0", "EndTxn 5: commit in epoch 1"), coordinator.requests);
    }

    /** With the same epoch, a batch could arrive before the previous transaction's marker, and be committed by it. */
    @Test
    void anUpgradeToTheNewerProtocolBumpsTheEpochFirst() {
        start(1);
        coordinator.upgrade();
        // The client sees the upgrade when it reconnects.
        coordinator.fails(Api.END_TXN, ErrorCode.NETWORK_EXCEPTION);
        commit();
        coordinator.requests.clear();
        assertFalse(producer.mayUseTopicIds(), "seed 956251868280: the next transaction still uses Produce 11");
        commit();
        commit();
        assertTrue(producer.mayUseTopicIds());
        assertEquals(List.of("AddPartitionsToTxn 3: orders", "Produce 11: payments in epoch 0 from 2",
                "EndTxn 4: commit in epoch 0", "InitProducerId 5: epoch 0", "Produce 13: payments in epoch 1 from 0",
                "EndTxn 5: commit in epoch 1"), coordinator.requests);
    }

    @Test
    void offsetsAreCommittedBeforeTheTransactionIs() {
        start(1);
        producer.begin();
        producer.sendOffsets(GROUP, new TreeMap<>(Map.of(FakeCoordinator.PARTITION, 5L)));
        producer.commit();
        await(TransactionalProducerState.READY);
        assertEquals(List.of("AddOffsetsToTxn 4: group readers", "TxnOffsetCommit 4: orders at 5",
                "EndTxn 4: commit in epoch 0"), coordinator.requests);
    }

    @Test
    void offsetsOfARemovedMemberFailTheTransaction() {
        start(2);
        coordinator.fails(Api.TXN_OFFSET_COMMIT, ErrorCode.ILLEGAL_GENERATION);
        producer.begin();
        producer.sendOffsets(GROUP, new TreeMap<>(Map.of(FakeCoordinator.PARTITION, 5L)));
        producer.commit();
        await(TransactionalProducerState.ABORTABLE_ERROR);
        producer.abort();
        await(TransactionalProducerState.READY);
        assertEquals(List.of("TxnOffsetCommit 5: orders at 5 -> ILLEGAL_GENERATION", "EndTxn 5: abort in epoch 0"),
                coordinator.requests);
        assertEquals(List.of("abortable ILLEGAL_GENERATION", "aborted", "ready"), events);
    }

    @Test
    void anEmptyTransactionSendsNoRequests() {
        start(1);
        producer.begin();
        producer.commit();
        await(TransactionalProducerState.READY);
        assertEquals(List.of(), coordinator.requests);
    }

    @Test
    void aCommitIsSentAgainUntilItGetsAResponse() {
        start(2);
        coordinator.fails(Api.END_TXN, ErrorCode.NETWORK_EXCEPTION, ErrorCode.CONCURRENT_TRANSACTIONS);
        commit();
        assertEquals(List.of("Produce 13: payments in epoch 0 from 0",
                "EndTxn 5: commit in epoch 0 -> NETWORK_EXCEPTION",
                "EndTxn 5: commit in epoch 0 -> CONCURRENT_TRANSACTIONS", "EndTxn 5: commit in epoch 0"),
                coordinator.requests);
    }

    @Test
    void aFencedProducerHasCommittedNothingIfNoResponseWasLost() {
        start(2);
        coordinator.fails(Api.END_TXN, ErrorCode.PRODUCER_FENCED);
        producer.begin();
        send();
        producer.commit();
        await(TransactionalProducerState.STOPPED);
        assertEquals(List.of("stopped by PRODUCER_FENCED"), events);
    }

    @Test
    void aFencedProducerMayHaveCommittedIfAResponseWasLost() {
        start(2);
        coordinator.fails(Api.END_TXN, ErrorCode.NETWORK_EXCEPTION, ErrorCode.PRODUCER_FENCED);
        producer.begin();
        send();
        producer.commit();
        await(TransactionalProducerState.STOPPED);
        assertEquals(List.of("stopped by PRODUCER_FENCED, perhaps committed"), events);
    }

    @Test
    void afterAnAbortWithALostBatchTheOlderProtocolRequestsAnotherEpoch() {
        start(1);
        coordinator.fails(Api.PRODUCE, ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        producer.begin();
        send();
        await(TransactionalProducerState.ABORTABLE_ERROR);
        producer.abort();
        await(TransactionalProducerState.READY);
        commit();
        assertEquals(List.of("AddPartitionsToTxn 3: orders",
                "Produce 11: payments in epoch 0 from 0 -> OUT_OF_ORDER_SEQUENCE_NUMBER",
                "EndTxn 4: abort in epoch 0", "InitProducerId 5: epoch 0", "AddPartitionsToTxn 3: orders",
                "Produce 11: payments in epoch 1 from 0", "EndTxn 4: commit in epoch 1"), coordinator.requests);
        assertEquals(List.of("abortable OUT_OF_ORDER_SEQUENCE_NUMBER", "aborted", "ready", "committed", "ready"),
                events);
    }

    @Test
    void anAbortWaitsForNoBatch() {
        start(2);
        coordinator.fails(Api.PRODUCE, ErrorCode.NETWORK_EXCEPTION);
        producer.begin();
        send();
        world.runFor(Nanos.ofSeconds(1));
        producer.abort();
        await(TransactionalProducerState.READY);
        assertEquals(List.of("Produce 13: payments in epoch 0 from 0 -> NETWORK_EXCEPTION",
                "EndTxn 5: abort in epoch 0"), coordinator.requests);
        assertEquals(List.of("aborted", "ready"), events);
    }

    /** Records the results of the transactions. */
    private final class Transactions implements TransactionListener {
        @Override
        public void onReady() {
            events.add("ready");
        }

        @Override
        public void onCommitted() {
            events.add("committed");
        }

        @Override
        public void onAborted() {
            events.add("aborted");
        }

        @Override
        public void onAbortable(ErrorCode why) {
            events.add("abortable " + why);
        }

        @Override
        public void onStopped(ErrorCode why, boolean mayBeCommitted) {
            events.add("stopped by " + why + (mayBeCommitted ? ", perhaps committed" : ""));
        }
    }

    /** The results of single batches do not matter here. */
    private static final class Batches implements ProducerListener {
        @Override
        public void onSession(ProducerSession session) {
            // The tests check the requests instead.
        }

        @Override
        public void onSending(ProducerBatch batch, ClientChannel channel) {
            // The tests check the requests instead.
        }

        @Override
        public void onAcked(ProducerBatch batch, ClientChannel channel, long baseOffset) {
            // The tests check the result of the transaction instead.
        }

        @Override
        public void onUnknown(ProducerBatch batch) {
            // The tests check the result of the transaction instead.
        }

        @Override
        public void onRejected(ProducerBatch batch, ErrorCode why) {
            // The tests check the result of the transaction instead.
        }
    }
}
