package dev.seedlog.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.InvariantViolation;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.log.LogWorld.Read;
import dev.seedlog.log.append.AppendOrigin;
import dev.seedlog.log.append.AppendResult;
import dev.seedlog.log.append.AppendStatus;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.epoch.EpochEnd;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.OffsetCheckpoint;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class PartitionLogTest {

    private final MemoryDisk disk = new MemoryDisk();
    private final LogWorld world = LogWorld.on(disk).start();

    private PartitionLog withBatches(int batches, int records) {
        PartitionLog log = world.create();
        for (int i = 0; i < batches; i++) {
            LogWorld.append(log, Batches.at(1_000L * (i + 1)).records(records, 20), 3);
            world.turn();
        }
        return log;
    }

    @Test
    void queuedAppendsAdvanceTheEndAfterTheWrite() {
        PartitionLog log = world.create();
        AppendResult first = LogWorld.append(log, Batches.at(1).records(3, 10), 0);
        AppendResult second = LogWorld.append(log, Batches.at(2).records(2, 10), 0);
        assertEquals(0, first.baseOffset());
        assertEquals(3, second.baseOffset());
        assertEquals(4, second.lastOffset());
        assertEquals(0, log.logEndOffset());
        assertNull(log.read(0, 1_000, true, Long.MAX_VALUE).region());
        long before = disk.operations();
        world.turn();
        assertEquals(5, log.logEndOffset());
        assertEquals(1, disk.operations() - before, "one write for both");
        assertEquals(1, world.written);
    }

    @Test
    void aReadBeginsWithTheBatchThatHasTheOffset() {
        PartitionLog log = withBatches(10, 5);
        List<Read> found = new ArrayList<>();
        LogWorld.decode(log.read(13, 1_000_000, false, Long.MAX_VALUE), found);
        assertEquals(10, found.get(0).baseOffset());
        assertEquals(49, found.getLast().lastOffset());
        assertTrue(log.read(51, 100, true, Long.MAX_VALUE).outOfRange());
        assertFalse(log.read(50, 100, true, Long.MAX_VALUE).outOfRange());
    }

    @Test
    void locatingARecentLargeBatchReadsOnlyOneHeader() {
        PartitionLog log = world.create();
        for (int i = 0; i < 100; i++) {
            LogWorld.append(log, Batches.at(i).records(10, 1_000), 0);
            world.turn();
        }
        disk.readSizes.clear();
        assertTrue(log.readWarm(970, 1_000_000, true, Long.MAX_VALUE).sizeBytes() > 30_000);
        assertEquals(List.of(RecordBatch.HEADER_SIZE_BYTES), disk.readSizes);
    }

    @Test
    void eachOffsetIsFoundAmongLargeAndSmallBatches() {
        PartitionLog log = world.create();
        for (int i = 0; i < 12; i++) {
            LogWorld.append(log, Batches.at(i).records(2, i % 3 == 0 ? 5_000 : 10), 0);
            world.turn();
        }
        for (long offset = 0; offset < log.logEndOffset(); offset++) {
            List<Read> found = new ArrayList<>();
            LogWorld.decode(log.read(offset, 1, true, Long.MAX_VALUE), found);
            assertEquals(offset - offset % 2, found.get(0).baseOffset());
        }
    }

    @Test
    void aReadEndsBeforeTheUpperBound() {
        PartitionLog log = withBatches(10, 5);
        List<Read> found = new ArrayList<>();
        LogWorld.decode(log.read(0, 1_000_000, false, 25), found);
        assertEquals(24, found.getLast().lastOffset());
        assertNull(log.read(25, 1_000_000, true, 25).region());
    }

    @Test
    void aBatchLargerThanMaxBytesIsReturnedOnlyWithMinOneBatch() {
        PartitionLog log = withBatches(2, 5);
        LogRead none = log.read(0, 10, false, Long.MAX_VALUE);
        assertEquals(0, none.sizeBytes());
        assertFalse(none.mayGrow(), "the batch is larger than the limit");
        LogRead one = log.read(0, 10, true, Long.MAX_VALUE);
        List<Read> found = new ArrayList<>();
        LogWorld.decode(one, found);
        assertEquals(1, found.size());
    }

    @Test
    void segmentsRollBySizeAndAreReadAsOneLog() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(1_000).withIndexIntervalBytes(100);
        PartitionLog log = withBatches(40, 4);
        assertTrue(log.segmentCount() > 5, "segments " + log.segmentCount());
        assertEquals(40, LogWorld.readAll(log, 0, 300).size());
        assertEquals(1, LogWorld.readAll(log, 157, 300).size());
    }

    @Test
    void aReadReportsWhetherItsLastSegmentIsActive() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(1_000).withIndexIntervalBytes(100);
        PartitionLog log = withBatches(40, 4);
        assertFalse(log.read(0, 100_000, false, Long.MAX_VALUE).mayGrow());
        assertTrue(log.read(157, 100_000, false, Long.MAX_VALUE).mayGrow());
        assertTrue(log.read(160, 100_000, false, Long.MAX_VALUE).mayGrow());
    }

    @Test
    void segmentsRollByTheTimeBetweenRecords() {
        world.config = LogConfig.DEFAULT.withSegmentMs(2_500);
        PartitionLog log = withBatches(10, 1);
        assertEquals(4, log.segmentCount());
    }

    @Test
    void aTimestampLookupReturnsTheFirstMatchingBatch() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(1_000).withIndexIntervalBytes(100);
        PartitionLog log = withBatches(40, 4);
        assertEquals(0, log.lookup().batchByTimestamp(0, 0).baseOffset());
        assertEquals(4 * 19, log.lookup().batchByTimestamp(20_000, 0).baseOffset());
        assertEquals(4 * 20, log.lookup().batchByTimestamp(20_004, 0).baseOffset());
        assertNull(log.lookup().batchByTimestamp(40_004, 0));
        assertEquals(156, log.lookup().batchOfMaxTimestamp().baseOffset());
    }

    @Test
    void aTruncationIsDurableBeforeTheNextAppend() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(1_000).withIndexIntervalBytes(100);
        PartitionLog log = withBatches(40, 4);
        world.turns(5);
        assertTrue(log.truncateTo(50));
        assertEquals(48, log.logEndOffset(), "the batch that contains the offset is removed completely");
        assertFalse(log.isAppendable());
        UnsafeBuffer batch = Batches.at(1).records(1, 1);
        assertThrows(InvariantViolation.class, () -> LogWorld.append(log, batch, 4));
        assertTrue(log.recoveryPoint() <= 48);
        world.runForMs(10);
        assertEquals(1, world.appendable);
        LogWorld.append(log, batch, 4);
        world.turn();
        assertEquals(13, LogWorld.readAll(log, 0, 300).size());
        assertEquals(new EpochEnd(3, 48), log.endOffsetFor(3));
    }

    @Test
    void aLogCanRestartAtAnyOffset() {
        PartitionLog log = withBatches(10, 5);
        log.truncateFullyAndStartAt(1_000);
        assertEquals(1_000, log.logStartOffset());
        assertEquals(1_000, log.logEndOffset());
        world.turns(5);
        UnsafeBuffer batch = Batches.at(5).offset(1_000, 7).records(2, 5);
        assertEquals(AppendStatus.APPENDED, log.appendAsFollower(batch, 0, batch.capacity()).status());
        world.turn();
        assertEquals(1_002, log.logEndOffset());
        assertEquals(7, log.leaderEpochs().latestEpoch());
    }

    @Test
    void aFollowerRejectsBatchesThatDoNotContinueTheLog() {
        PartitionLog log = withBatches(2, 5);
        UnsafeBuffer overlapping = Batches.at(5).offset(9, 3).records(2, 5);
        assertEquals(AppendStatus.UNEXPECTED_OFFSET,
                log.appendAsFollower(overlapping, 0, overlapping.capacity()).status());
        UnsafeBuffer older = Batches.at(5).offset(10, 2).records(2, 5);
        assertEquals(AppendStatus.UNEXPECTED_OFFSET, log.appendAsFollower(older, 0, older.capacity()).status());
        world.turn();
        assertEquals(10, log.logEndOffset());
    }

    @Test
    void flushesAreCoalescedWhenAcknowledgementsRequireAFlush() {
        world.config = LogConfig.DEFAULT.withFlushesAcknowledged(true);
        PartitionLog log = world.create();
        LogWorld.append(log, Batches.at(1).records(3, 10), 0);
        LogWorld.append(log, Batches.at(2).records(3, 10), 0);
        world.turn();
        assertEquals(0, log.flushedEndOffset());
        LogWorld.append(log, Batches.at(3).records(3, 10), 0);
        world.turn();
        assertEquals(6, log.flushedEndOffset(), "the flush does not cover later writes");
        world.turns(5);
        assertEquals(9, log.flushedEndOffset());
        assertEquals(9, log.recoveryPoint());
        assertEquals(9, world.flushedEnd);
    }

    @Test
    void flushMessagesAndFlushMsTriggerFlushes() {
        world.config = LogConfig.DEFAULT.withFlush(5, Long.MAX_VALUE);
        PartitionLog log = withBatches(2, 2);
        world.turns(5);
        assertEquals(0, log.flushedEndOffset());
        LogWorld.append(log, Batches.at(1).records(1, 1), 3);
        world.turns(5);
        assertEquals(5, log.flushedEndOffset());
        log.updateConfig(LogConfig.DEFAULT.withFlush(Long.MAX_VALUE, 500));
        LogWorld.append(log, Batches.at(1).records(1, 1), 3);
        world.turns(5);
        assertEquals(5, log.flushedEndOffset());
        world.nowMs += 500;
        world.turns(5);
        assertEquals(6, log.flushedEndOffset());
    }

    @Test
    void stricterFlushSettingsApplyToRecordsThatAreAlreadyWritten() {
        world.config = LogConfig.DEFAULT.withFlush(Long.MAX_VALUE, 3_600_000);
        PartitionLog log = withBatches(2, 2);
        log.updateConfig(LogConfig.DEFAULT.withFlush(Long.MAX_VALUE, 500));
        world.runForMs(510);
        assertEquals(4, log.flushedEndOffset());

        LogWorld.append(log, Batches.at(1).records(2, 1), 3);
        world.turns(1);
        log.updateConfig(log.config().withFlush(2, 500));
        world.runForMs(5);
        assertEquals(6, log.flushedEndOffset());
    }

    @Test
    void aLargeCoordinatorBatchIsWrittenImmediatelyWhateverTheSegmentSize() {
        PartitionLog log = withBatches(1, 1);
        log.updateConfig(world.config.withSegmentBytes(1));
        UnsafeBuffer batch = Batches.at(1).records(1, 100_000);
        log.appendAsLeader(batch, 0, batch.capacity(), 3, AppendOrigin.COORDINATOR);
        assertEquals(2, log.logEndOffset());
    }

    @Test
    void retentionBySizeMovesTheStartAndDeletesFilesLater() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(1_000).withRetention(-1, 3_000)
                .withFileDeleteDelayMs(10_000);
        PartitionLog log = withBatches(40, 4);
        assertEquals(0, log.applyRetention(), "records above the high watermark are not deleted");
        log.highWatermark(log.logEndOffset());
        assertTrue(log.applyRetention() > 0);
        assertTrue(log.logStartOffset() > 0);
        world.turns(3);
        assertTrue(log.sizeBytes() >= 3_000 && log.sizeBytes() < 4_200, "size " + log.sizeBytes());
        assertTrue(disk.list(log.directory()).stream().anyMatch(e -> e.name().endsWith(".deleted")));
        world.nowMs += 10_000;
        world.turn();
        assertFalse(disk.list(log.directory()).stream().anyMatch(e -> e.name().endsWith(".deleted")));
        assertTrue(log.read(0, 1, true, Long.MAX_VALUE).outOfRange());
    }

    @Test
    void retentionByTimeAlsoDeletesTheActiveSegment() {
        world.config = LogConfig.DEFAULT.withRetention(60_000, -1);
        PartitionLog log = withBatches(3, 4);
        log.highWatermark(12);
        assertEquals(1, log.applyRetention());
        world.turns(10);
        assertEquals(12, log.logStartOffset());
        assertEquals(12, log.logEndOffset());
        assertEquals(0, log.sizeBytes());
    }

    /** The truncated range is intact, but rebuilding the producer state reads the corrupt batch before it. */
    @Test
    void truncationWaitsForCorruptRecordsToBeRestored() {
        world.config = LogConfig.DEFAULT.withIndexIntervalBytes(100);
        PartitionLog log = withBatches(10, 5);
        String path = log.directory() + "/00000000000000000000.log";
        int magicOfSecond = disk.content(path).length / 10 + 16;
        change(path, magicOfSecond, 0);
        assertTrue(log.truncateTo(40));
        world.runForMs(10);
        assertFalse(log.isAppendable());
        assertNull(world.offline, "one log is damaged, not the directory");
        assertThrows(CorruptFileException.class, log::checkTruncation);
        change(path, magicOfSecond, 2);
        world.nowMs += 10_000;
        world.turns(10);
        log.checkTruncation();
        assertTrue(log.isAppendable());
        assertEquals(40, log.logEndOffset());
    }

    private void change(String path, int position, int to) {
        byte[] content = disk.content(path);
        content[position] = (byte) to;
        disk.put(path, content);
    }

    @Test
    void recordsAreDeletedUpToTheHighWatermark() {
        PartitionLog log = withBatches(10, 5);
        log.highWatermark(20);
        assertFalse(log.deleteRecordsBefore(21, DeletionCause.DELETE_RECORDS));
        assertTrue(log.deleteRecordsBefore(17, DeletionCause.DELETE_RECORDS));
        assertEquals(17, log.logStartOffset());
        assertTrue(log.read(16, 100, true, Long.MAX_VALUE).outOfRange());
        assertNotNull(log.read(17, 100, true, Long.MAX_VALUE).region());
    }

    /**
     * Otherwise a power cut could keep only some of the segments, while the checkpointed log start offset implies that
     * all segments exist.
     */
    @Test
    void deletesSegmentsOnlyAfterTheNewLogStartIsDurable() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(1_000);
        PartitionLog log = withBatches(40, 4);
        log.highWatermark(160);
        log.deleteRecordsBefore(40, DeletionCause.DELETE_RECORDS);
        log.deleteRecordsBefore(120, DeletionCause.DELETE_RECORDS);
        for (int turn = 0; turn < 20; turn++) {
            world.turn();
            byte[] starts = SmallFiles.read(disk, LogWorld.PATH + "/" + LogFileNames.LOG_STARTS);
            long start = starts == null ? 0
                    : OffsetCheckpoint.decode("starts", starts).getOrDefault(LogWorld.PARTITION, 0L);
            assertTrue(firstSegment(log) <= start, firstSegment(log) + " is the first, " + start + " the start");
        }
        assertTrue(firstSegment(log) > 40);
    }

    private long firstSegment(PartitionLog log) {
        return disk.list(log.directory()).stream().filter(entry -> entry.name().endsWith(LogFileNames.LOG))
                .mapToLong(entry -> LogFileNames.offsetOf(entry.name())).min().orElseThrow();
    }

    @Test
    void aReadReturnsOnlyAbortedTransactionsInItsRange() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(50_000);
        PartitionLog log = world.create();
        for (int i = 0; i < 500; i++) {
            LogWorld.append(log, Batches.at(1).producer(5, 0, i).transactional().records(1, 100), 0);
            UnsafeBuffer abort = Batches.at(3).producer(5, 0, -1).marker(false, 1);
            log.appendAsLeader(abort, 0, abort.capacity(), 0, AppendOrigin.COORDINATOR);
            world.turn();
        }
        log.highWatermark(1_000);
        assertEquals(500, log.lookup().abortedTransactions(0, 1_000).size());
        for (long from : new long[] {0, 1, 490, 998}) {
            LogRead read = log.read(from, 10_000, true, 1_000);
            List<AbortedTransaction> told = log.lookup().abortedTransactionsOfRead(from, read.sizeBytes());
            List<AbortedTransaction> all = log.lookup().abortedTransactions(from, 1_000);
            assertEquals(all.subList(0, told.size()), told);
            // A transaction takes 258 bytes, and the offset index has an entry every 4,096 bytes.
            int met = read.sizeBytes() / 258;
            assertTrue(told.size() >= met && told.size() <= met + 18, told.size() + " of " + met);
            read.region().release();
        }
    }

    @Test
    void indexesAbortedTransactionsAndHoldsBackTheLastStableOffset() {
        PartitionLog log = world.create();
        LogWorld.append(log, Batches.at(1).producer(5, 0, 0).transactional().records(3, 5), 0);
        LogWorld.append(log, Batches.at(2).producer(6, 0, 0).transactional().records(2, 5), 0);
        world.turn();
        log.highWatermark(5);
        assertEquals(0, log.lastStableOffset());
        UnsafeBuffer abort = Batches.at(3).producer(5, 0, -1).marker(false, 1);
        log.appendAsLeader(abort, 0, abort.capacity(), 0, AppendOrigin.COORDINATOR);
        world.turn();
        log.highWatermark(6);
        assertEquals(3, log.lastStableOffset());
        assertEquals(List.of(new AbortedTransaction(5, 0, 5, 3)), log.lookup().abortedTransactions(0, 6));
        assertEquals(List.of(), log.lookup().abortedTransactions(6, 10));
        UnsafeBuffer commit = Batches.at(4).producer(6, 0, -1).marker(true, 1);
        log.appendAsLeader(commit, 0, commit.capacity(), 0, AppendOrigin.COORDINATOR);
        world.turn();
        assertEquals(3, log.lastStableOffset());
        log.highWatermark(7);
        assertEquals(7, log.lastStableOffset());
        // The high watermark is checkpointed after a while.
        world.nowMs += 10_000;
        world.turns(3);
        disk.kill();
        world.start();
        assertEquals(7, world.load().lastStableOffset());
    }
}
