package dev.seedlog.log.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.append.AppendOrigin;
import dev.seedlog.log.append.AppendResult;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.record.RecordBatch;
import org.junit.jupiter.api.Test;

class ProducerStateManagerTest {

    private final LogWorld world = LogWorld.on(new MemoryDisk()).start();
    private final PartitionLog log = world.create();

    private AppendResult append(int epoch, int sequence, int records) {
        return LogWorld.append(log, Batches.at(1_000 + sequence).producer(5, epoch, sequence).records(records, 5), 0);
    }

    @Test
    void validatesSequenceNumbersAgainstQueuedBatches() {
        assertEquals(AppendStatus.APPENDED, append(0, 0, 3).status());
        assertEquals(AppendStatus.APPENDED, append(0, 3, 2).status());
        assertEquals(AppendStatus.OUT_OF_ORDER_SEQUENCE_NUMBER, append(0, 6, 1).status());
        world.turn();
        assertEquals(5, log.logEndOffset());
    }

    @Test
    void aDuplicateReturnsTheOriginalOffsetEvenIfTheOriginalIsStillQueued() {
        append(0, 0, 3);
        assertEquals(new AppendResult(AppendStatus.DUPLICATE, 0, 2, 1_002), append(0, 0, 3));
        world.turn();
        append(0, 3, 2);
        world.turn();
        assertEquals(new AppendResult(AppendStatus.DUPLICATE, 0, 2, 1_002), append(0, 0, 3));
        assertEquals(5, log.logEndOffset());
    }

    @Test
    void recognizesDuplicatesOfTheLastFiveBatches() {
        for (int i = 0; i < 6; i++) {
            append(0, i, 1);
            world.turn();
        }
        assertEquals(AppendStatus.OUT_OF_ORDER_SEQUENCE_NUMBER, append(0, 0, 1).status());
        assertEquals(AppendStatus.DUPLICATE, append(0, 1, 1).status());
    }

    @Test
    void aNewEpochBeginsWithSequenceZeroAndFencesTheOld() {
        append(1, 0, 1);
        world.turn();
        assertEquals(AppendStatus.OUT_OF_ORDER_SEQUENCE_NUMBER, append(2, 1, 1).status());
        assertEquals(AppendStatus.APPENDED, append(2, 0, 1).status());
        assertEquals(AppendStatus.INVALID_PRODUCER_EPOCH, append(1, 1, 1).status());
    }

    @Test
    void anUnknownProducerStartsAtAnySequence() {
        assertEquals(AppendStatus.APPENDED, append(3, 17, 1).status());
        assertEquals(AppendStatus.APPENDED, append(3, 18, 1).status());
    }

    @Test
    void aMarkerThatBumpsTheEpochAfterCorruptionRulesOutUndetectedRetries() {
        append(0, 0, 3);
        var abort = Batches.at(1_000).producer(5, 1, -1).marker(false, 1);
        log.appendAsLeader(abort, 0, abort.capacity(), 0, AppendOrigin.COORDINATOR);
        world.turn();
        RecordBatch next = new RecordBatch().wrap(Batches.at(1_000).producer(5, 1, 0).records(1, 5), 0);

        assertFalse(log.producers().mayBeUndetectedRetry(next, 3));
        assertTrue(log.producers().mayBeUndetectedRetry(next, 5));
    }

    @Test
    void sequencesWrapToZero() {
        append(0, Integer.MAX_VALUE - 1, 2);
        assertEquals(AppendStatus.APPENDED, append(0, 0, 1).status());
        append(1, 0, 1);
        world.turn();
        LogWorld.append(log, Batches.at(1).producer(6, 0, Integer.MAX_VALUE - 1).records(4, 1), 0);
        world.turn();
        assertEquals(1, log.producers().entry(6).lastSequence());
    }

    @Test
    void aFailedWriteLeavesProducerStateUnchanged() {
        MemoryDisk disk = new MemoryDisk();
        LogWorld other = LogWorld.on(disk).start();
        PartitionLog failing = other.create();
        LogWorld.append(failing, Batches.at(1).producer(5, 0, 0).records(1, 1), 0);
        other.turn();
        LogWorld.append(failing, Batches.at(1).producer(5, 0, 1).records(1, 1), 0);
        disk.operationsUntilFailure = 0;
        other.turn();
        assertEquals(0, failing.producers().entry(5).lastSequence());
        assertEquals(1, failing.logEndOffset());
        assertNotNull(other.offline);
    }

    @Test
    void rejectsNonTransactionalBatchesDuringATransactionAndFencesOldCoordinators() {
        LogWorld.append(log, Batches.at(1).producer(5, 0, 0).transactional().records(1, 1), 0);
        assertEquals(AppendStatus.INVALID_TXN_STATE, append(0, 1, 1).status());
        assertEquals(AppendStatus.APPENDED, log.appendAsLeader(Batches.at(2).producer(5, 0, -1).marker(true, 7), 0,
                Batches.at(2).marker(true, 7).capacity(), 0, AppendOrigin.COORDINATOR).status());
        assertEquals(AppendStatus.TRANSACTION_COORDINATOR_FENCED, log.appendAsLeader(
                Batches.at(2).producer(5, 0, -1).marker(true, 6), 0, Batches.at(2).marker(true, 6).capacity(), 0,
                AppendOrigin.COORDINATOR).status());
        assertEquals(AppendStatus.APPENDED, append(0, 1, 1).status());
    }

    /** KAFKA-9144: otherwise a replaced coordinator could write markers again. */
    @Test
    void aNewMarkerDelaysTheExpiryOfAProducer() {
        LogWorld.append(log, Batches.at(1).producer(5, 0, 0).transactional().records(1, 1), 0);
        world.turn();
        log.expireProducers();
        world.nowMs += LogConfig.DEFAULT.producerIdExpirationMs();
        log.appendAsLeader(Batches.at(2).producer(5, 0, -1).marker(true, 7), 0,
                Batches.at(2).marker(true, 7).capacity(), 0, AppendOrigin.COORDINATOR);
        world.turn();
        log.expireProducers();
        assertEquals(7, log.producers().entry(5).coordinatorEpoch());
    }

    @Test
    void expiresInactiveProducers() {
        append(0, 0, 1);
        world.turn();
        log.expireProducers();
        world.nowMs += LogConfig.DEFAULT.producerIdExpirationMs() - 1;
        log.expireProducers();
        assertEquals(1, log.storage().state.context.activity().producers());
        assertNotNull(log.producers().entry(5));
        world.nowMs++;
        log.expireProducers();
        assertEquals(0, log.storage().state.context.activity().producers());
        assertNull(log.producers().entry(5));
    }

    /** A backfill has old timestamps. */
    @Test
    void oldTimestampsDoNotExpireProducers() {
        world.nowMs += 2 * LogConfig.DEFAULT.producerIdExpirationMs();
        append(0, 0, 1);
        world.turn();
        log.expireProducers();
        log.expireProducers();
        assertEquals(AppendStatus.DUPLICATE, append(0, 0, 1).status());
    }
}
