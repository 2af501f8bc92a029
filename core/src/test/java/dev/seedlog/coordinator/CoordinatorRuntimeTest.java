package dev.seedlog.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.ControlRecordType;
import dev.seedlog.record.EndTransactionMarker;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import dev.seedlog.wire.message.OffsetCommitResponse;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class CoordinatorRuntimeTest {

    private static final Uuid AGAIN = new Uuid(10, 10);

    private final LedPartition partition = new LedPartition();
    private final BatchBuilder builder = new BatchBuilder(partition.codecs, CompressionLevels.DEFAULT);

    @Test
    void aGroupWhosePartitionIsNotLedIsNotHere() {
        assertEquals(CoordinatorRuntime.NO_PARTITION, partition.coordinators().partitionFor(LedPartition.GROUP));
        assertEquals(ErrorCode.NOT_COORDINATOR, partition.fetching("orders").rejection().error());
        partition.lead();
        assertEquals(0, partition.coordinators().partitionFor("polygenelubricants"), "a hash of Integer.MIN_VALUE");
        partition.deleteTopic();
        assertEquals(ErrorCode.NOT_COORDINATOR, partition.fetching("orders").rejection().error());
    }

    /**
     * The formula of Apache Kafka, whose data directories must work: {@code Utils.abs(key.hashCode()) % partitions}.
     */
    @Test
    void mapsKeysToPartitionsLikeKafka() {
        assertEquals(13, CoordinatorRuntime.partitionFor("payments", 50), "a positive hash");
        assertEquals(31, CoordinatorRuntime.partitionFor("orders", 50), "a negative hash");
        assertEquals(0, CoordinatorRuntime.partitionFor("polygenelubricants", 50), "a hash of Integer.MIN_VALUE");
    }

    @Test
    void aCommitGetsAResponseAtTheEndOfTheTurnThatWritesIt() {
        partition.lead().turns();
        RecordingReply<OffsetCommitResponse> commit = partition.commit("orders", 42);
        assertFalse(commit.isDone());
        partition.endTurn();
        assertEquals(0, commit.response().topics().get(0).partitions().get(0).errorCode());
        assertEquals(42, partition.committed("orders"));
    }

    /** KAFKA-20634 */
    @Test
    void aReelectedCoordinatorDropsRequestsOfItsFormerEpoch() {
        partition.withFollower(true).lead().turns();
        RecordingReply<OffsetCommitResponse> pending = partition.commit("orders", 42);
        partition.endTurn();
        assertFalse(pending.isDone(), "the follower has not fetched the record");
        partition.resign();
        assertEquals(ErrorCode.NOT_COORDINATOR, pending.rejection().error());

        partition.withFollower(false).lead().turns();
        partition.commit("orders", 43);
        partition.endTurn();
        assertEquals(43, partition.committed("orders"));
        assertTrue(pending.isRejected(), "the request has only one response");
    }

    @Test
    void aReplacedCoordinatorFencesNoProducer() {
        partition.lead().turns();
        RecordingReply<Void> fenced = new RecordingReply<>();
        partition.coordinators().submit(LedPartition.GROUP, machine -> at -> {
            throw new RejectedException(ErrorCode.PRODUCER_FENCED, null);
        }, fenced);
        partition.turns();
        assertFalse(fenced.isDone(), "the controller has not confirmed the leadership");
        partition.resign();
        assertEquals(ErrorCode.NOT_COORDINATOR, fenced.rejection().error());
    }

    @Test
    void severalCommitsOfOneTurnAreAllWritten() {
        partition.lead().turns();
        partition.commit("orders", 1);
        partition.commit("refunds", 2);
        partition.endTurn();
        partition.lead().turns();
        assertEquals(1, partition.committed("orders"));
        assertEquals(2, partition.committed("refunds"));
    }

    @Test
    void theNextEpochLoadsItsStateFromTheLog() {
        partition.lead().turns();
        partition.commit("orders", 42);
        partition.endTurn();
        RecordingReply<OffsetCommitResponse> waiting = partition.commit("orders", 43);
        partition.lead();
        assertEquals(1, waiting.response().topics().size(), "queued records are written before the epoch ends");
        assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, partition.commit("orders", 44).rejection().error());
        partition.turns();
        assertEquals(43, partition.committed("orders"));
    }

    @Test
    void manyRecordsAreLoadedInSeveralTurns() {
        partition.lead().turns();
        for (int i = 0; i < 200; i++) {
            partition.append(commitBatch(i, "x".repeat(16_000), Compression.NONE));
        }
        partition.append(commitBatch(200, "", Compression.GZIP));
        partition.lead();
        partition.turn();
        assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, partition.fetching("orders").rejection().error());
        partition.turns();
        assertEquals(200, partition.committed("orders"));
    }

    /** offsets.load.buffer.size */
    @Test
    void aSmallerBufferTakesMoreTurnsToLoad() {
        assertTrue(turnsToLoad(1_000) > 15);
        assertEquals(1, turnsToLoad(1_000_000));
    }

    private static int turnsToLoad(int bufferBytes) {
        LedPartition loaded =
                new LedPartition(new CoordinatorLogSettings(Compression.NONE, bufferBytes, 5_000_000_000L));
        loaded.lead().turns();
        for (int i = 0; i < 200; i++) {
            loaded.commit("orders", i);
            loaded.endTurn();
        }
        loaded.lead();
        int turns = 0;
        while (loaded.fetching("orders").isRejected()) {
            loaded.turn();
            turns++;
        }
        assertEquals(199, loaded.committed("orders"));
        return turns;
    }

    @Test
    void withTooFewReplicasInSyncNothingIsCommitted() {
        partition.withoutItsOtherReplica().lead().turns();
        assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, partition.commit("orders", 42).rejection().error());
        assertEquals(-1, partition.committed("orders"));
    }

    @Test
    void anInvalidRecordFailsTheLoad() {
        partition.lead().turns();
        partition.commit("orders", 42);
        partition.endTurn();
        BatchBuilder batch = builder.begin(0, Compression.NONE);
        batch.append(1, key(), BufferSlice.of(new byte[] {0, 3, 1}));
        partition.append(batch.build());
        partition.lead().turns();
        assertEquals(ErrorCode.NOT_COORDINATOR, partition.commit("orders", 43).rejection().error());
    }

    @Test
    void retriesAFailedLoad() {
        partition.lead().turns();
        partition.commit("orders", 42);
        partition.commit("refunds", 7);
        partition.endTurn();
        partition.flipBit().lead().turns();
        assertEquals(ErrorCode.NOT_COORDINATOR, partition.fetching("refunds").rejection().error());
        partition.delete(LedPartition.ORDERS);
        partition.passSeconds(11).turns();
        assertEquals(ErrorCode.NOT_COORDINATOR, partition.fetching("refunds").rejection().error());
        partition.flipBit().passSeconds(11).turns();
        assertEquals(7, partition.committed("refunds"));
        assertEquals(-1, partition.committed("orders"), "the offset of the deleted topic is removed");
    }

    @Test
    void ignoresKeysOfOtherCoordinators() {
        partition.lead().turns();
        BatchBuilder batch = builder.begin(0, Compression.NONE);
        batch.append(1, BufferSlice.of(new byte[] {0, 77}), BufferSlice.of(new byte[] {1}));
        batch.append(1, key(), value(5, ""));
        partition.append(batch.build());
        partition.lead().turns();
        assertEquals(5, partition.committed("orders"));
    }

    @Test
    void offsetsInTransactionsCountOnceTheyAreCommitted() {
        partition.lead().turns();
        partition.append(transactional(7, 0, 10));
        partition.lead().turns();
        assertEquals(-1, partition.committed("orders"));
        partition.append(marker(7, ControlRecordType.COMMIT));
        partition.lead().turns();
        assertEquals(10, partition.committed("orders"));
        partition.append(transactional(8, 0, 11));
        partition.append(marker(8, ControlRecordType.ABORT));
        partition.lead().turns();
        assertEquals(10, partition.committed("orders"));
    }

    /** As in Kafka, which never writes such a record. */
    @Test
    void aTombstoneInATransactionTakesEffectImmediately() {
        partition.lead().turns();
        partition.commit("orders", 42);
        partition.endTurn();
        BatchBuilder batch = builder.begin(0, Compression.NONE).producer(7, (short) 0, 0).transactional(true);
        batch.append(1, key(), null);
        partition.append(batch.build());
        partition.lead().turns();
        assertEquals(-1, partition.committed("orders"));
    }

    @Test
    void deletesOffsetsOfTopicsDeletedDuringTheLoad() {
        partition.lead().turns();
        partition.commit("orders", 42);
        partition.endTurn();
        partition.lead().delete(LedPartition.ORDERS).turns();
        assertEquals(-1, partition.committed("orders"));
        partition.lead().turns();
        assertEquals(-1, partition.committed("orders"));
    }

    @Test
    void retriesAFailedDeletionOfOffsets() {
        partition.lead().turns();
        partition.commit("orders", 42);
        partition.endTurn();
        partition.reject(true).delete(LedPartition.ORDERS).turns();
        assertEquals(-1, partition.reject(false).committed("orders"), "the offset is hidden meanwhile");
        retry();
        partition.create("orders", LedPartition.ORDERS);
        assertEquals(-1, partition.committed("orders"));
    }

    @Test
    void deletesOffsetsOfTopicsDeletedUnderAnotherLeader() {
        partition.lead().turns();
        partition.commit("orders", 42);
        partition.append(commitBatch(7, "of whichever topic", Compression.NONE));
        partition.commit("refunds", 43);
        partition.endTurn();
        partition.resign().delete(LedPartition.ORDERS).lead().turns();
        assertEquals(-1, partition.committed("orders"));
        assertEquals(43, partition.committed("refunds"));
    }

    @Test
    void aTopicThatIsCreatedAgainWhileAnotherBrokerLeadsBeginsWithoutOffsets() {
        partition.lead().turns();
        partition.commit("orders", 42);
        partition.endTurn();
        partition.resign().delete(LedPartition.ORDERS).create("orders", AGAIN).lead().turns();
        assertEquals(-1, partition.committed("orders"));
        partition.delete(AGAIN).create("orders", LedPartition.ORDERS);
        assertEquals(-1, partition.committed("orders"),
                "the offset is removed, not only hidden from requests with another topic id");
    }

    @Test
    void aRecreatedTopicDoesNotInheritOffsets() {
        partition.lead().turns();
        partition.commit("orders", 42);
        partition.endTurn();
        partition.reject(true).delete(LedPartition.ORDERS).create("orders", AGAIN).turns();
        assertEquals(-1, partition.reject(false).committed("orders"));
        partition.commit("orders", 3);
        partition.endTurn();
        retry();
        assertEquals(3, partition.committed("orders"), "only offsets from before the deletion are removed");
    }

    private void retry() {
        for (int i = 0; i < 50; i++) {
            partition.turns();
        }
    }

    private BufferSlice commitBatch(long offset, String metadata, Compression compression) {
        BatchBuilder batch = builder.begin(0, compression);
        batch.append(1, key(), value(offset, metadata));
        return batch.build();
    }

    private BufferSlice transactional(long producerId, int sequence, long offset) {
        BatchBuilder batch = builder.begin(0, Compression.NONE).producer(producerId, (short) 0, sequence)
                .transactional(true);
        batch.append(1, key(), value(offset, ""));
        return batch.build();
    }

    private BufferSlice marker(long producerId, ControlRecordType type) {
        BatchBuilder batch = builder.begin(0, Compression.NONE).producer(producerId, (short) 0, -1)
                .transactional(true);
        batch.appendControl(1, type, new EndTransactionMarker(0).toSlice());
        return batch.build();
    }

    private static BufferSlice key() {
        WireWriter out = new WireWriter();
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        out.wrap(buffer, 0).writeInt16((short) 1);
        OffsetCommitKey.builder().group(LedPartition.GROUP).topic("orders").partition(0).build().write(out, (short) 0);
        return BufferSlice.of(new BufferSlice(buffer, 0, out.sizeBytes()).toByteArray());
    }

    private static BufferSlice value(long offset, String metadata) {
        WireWriter out = new WireWriter();
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        out.wrap(buffer, 0).writeInt16((short) 3);
        OffsetCommitValue.builder().offset(offset).metadata(metadata).commitTimestamp(1_000_000).build()
                .write(out, (short) 3);
        return BufferSlice.of(new BufferSlice(buffer, 0, out.sizeBytes()).toByteArray());
    }
}
