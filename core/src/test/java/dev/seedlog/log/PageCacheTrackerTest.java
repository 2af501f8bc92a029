package dev.seedlog.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.Shards;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogDirectoryOffline;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Bytes that are not in memory are prefetched. A reader of warm bytes never waits for the disk. */
class PageCacheTrackerTest {

    private static final int BATCHES = 30;
    private static final int RECORDS = 5;

    private final MemoryDisk disk = new MemoryDisk();
    private final LogWorld world = LogWorld.on(disk).start();
    private PartitionLog log;

    @BeforeEach
    void appendBatches() {
        appendBatches(2_000);
    }

    private void appendBatches(int segmentBytes) {
        world.config = LogConfig.DEFAULT.withSegmentBytes(segmentBytes).withIndexIntervalBytes(200);
        log = world.create();
        for (int i = 0; i < BATCHES; i++) {
            LogWorld.append(log, Batches.at(1_000L * (i + 1)).records(RECORDS, 20), 3);
            world.turn();
        }
        assertTrue(log.segmentCount() > 2);
    }

    private void recreateWithLargeSegments() {
        world.directory.delete(log);
        world.config = LogConfig.DEFAULT.withSegmentBytes(3 * PageCacheTracker.AHEAD_BYTES);
        log = world.create();
    }

    private LogRead readWarm(long offset) {
        return readWarm(offset, 100_000);
    }

    private LogRead readWarm(long offset, int maxBytes) {
        return log.readWarm(offset, maxBytes, true, log.logEndOffset());
    }

    private static long firstOffset(LogRead read) {
        List<LogWorld.Read> found = new ArrayList<>();
        LogWorld.decode(read, found);
        return found.get(0).baseOffset();
    }

    @Test
    void readsRecentRecordsWithoutPrefetch() {
        assertEquals(0, firstOffset(readWarm(0)));
        assertEquals(0, disk.prefetches);
    }

    /** Reads until the index and the batches have been prefetched. */
    private LogRead awaitRead(long offset) {
        for (int file = 0; file < 2 && readWarm(offset).cold(); file++) {
            world.turn();
        }
        return readWarm(offset);
    }

    @Test
    void recordsBecomeColdWithTimeButNewRecordsNeverWait() {
        world.nowMs += 60_000;
        long end = log.logEndOffset();
        assertTrue(readWarm(end - 1).cold());
        LogWorld.append(log, Batches.at(1).records(1, 20), 3);
        log.write();
        assertEquals(end, firstOffset(readWarm(end)));
    }

    @Test
    void recordsBecomeColdWhenOtherDataFillsTheCache() {
        log.state().context.pageCache().add(Shards.DEFAULT_MEMORY_BYTES);
        assertTrue(readWarm(0).cold());
    }

    @Test
    void coldBytesAreNotTouchedUntilTheyWerePrefetched() {
        world.faults = "log.read.cold"::equals;
        LogRead first = readWarm(RECORDS);
        assertTrue(first.cold());
        assertNull(first.region());
        assertTrue(readWarm(RECORDS).cold(), "the prefetch is pending");
        assertEquals(1, disk.prefetches, "there is one prefetch");
        assertEquals(0, world.prefetched);
        world.turn();
        assertEquals(1, world.prefetched);
        assertEquals(RECORDS, firstOffset(awaitRead(RECORDS)));
    }

    @Test
    void aSequentialReaderPrefetchesEachFileOnce() {
        world.faults = "log.read.cold"::equals;
        List<LogWorld.Read> found = new ArrayList<>();
        for (long next = 0; next < log.logEndOffset();) {
            LogRead read = log.readWarm(next, 500, true, log.logEndOffset());
            assertEquals(read.cold(), read.region() == null);
            if (read.cold()) {
                world.turn();
            } else {
                next = LogWorld.decode(read, found);
            }
        }
        assertEquals(BATCHES, found.size());
        // The index of the active segment is in memory.
        assertEquals(2 * log.segmentCount() - 1, disk.prefetches);
    }

    @Test
    void aSequentialReaderWaitsOnlyForTheFirstBytes() {
        world.faults = "log.read.cold"::equals;
        int waits = 0;
        for (long next = 0; next < log.logEndOffset();) {
            LogRead read = log.readWarm(next, 300, true, log.logEndOffset());
            waits += read.cold() ? 1 : 0;
            next = read.cold() ? next : LogWorld.decode(read, new ArrayList<>());
            world.turn();
        }
        assertEquals(2, waits, "one wait for the index and one for the batches");
    }

    @Test
    void prefetchesTheNextRangeOfASegment() {
        recreateWithLargeSegments();
        for (int i = 0; i < 2 * PageCacheTracker.AHEAD_BYTES / 1_000_000; i++) {
            LogWorld.append(log, Batches.at(1).records(1, 1_000_000), 3);
            world.turn();
        }
        world.faults = "log.read.cold"::equals;
        readWarm(0);
        world.turn();
        assertFalse(readWarm(0).cold());
        assertEquals(1, disk.prefetches, "a read of the first half needs no second prefetch");
        assertFalse(readWarm(3).cold());
        assertEquals(2, disk.prefetches);
        world.turn();
        int ahead = log.readWarm(3, Integer.MAX_VALUE, true, log.logEndOffset()).sizeBytes();
        assertTrue(ahead > PageCacheTracker.AHEAD_BYTES, "a read continues in the next range: " + ahead);
    }

    /** Otherwise, a fetch whose {@code min_bytes} exceeds a prefetch would wait until its timeout. */
    @Test
    void aReadThatStopsAtColdDataDoesNotWaitForAppends() {
        recreateWithLargeSegments();
        for (int i = 0; i < 6; i++) {
            LogWorld.append(log, Batches.at(1).records(1, 1_000_000), 3);
            world.turn();
        }
        world.nowMs += 60_000;
        // The lookup and the verification each need a prefetch.
        for (int prefetch = 0; prefetch < 2; prefetch++) {
            assertTrue(log.readForConsumer(0, Integer.MAX_VALUE, true, 6).cold());
            world.turn();
        }

        assertFalse(log.readForConsumer(0, Integer.MAX_VALUE, true, 6).mayGrow());
        assertFalse(readWarm(0, Integer.MAX_VALUE).mayGrow());
        assertTrue(log.readForConsumer(0, Integer.MAX_VALUE, true, 2).mayGrow(), "the read ends at its upper bound");
    }

    /** The third batch is larger than a prefetch. */
    @Test
    void aConsumerWaitsOnlyForItsFirstBatchesAndForVeryLargeBatches() {
        recreateWithLargeSegments();
        for (int i = 0; i < 60; i++) {
            LogWorld.append(log, Batches.at(1).records(1, i == 2 ? PageCacheTracker.AHEAD_BYTES + 1 : 300_000), 3);
            world.turn();
        }
        world.nowMs += 60_000;
        List<Long> waitedAt = new ArrayList<>();
        for (long next = 0; next < log.logEndOffset() && waitedAt.size() < 20; world.turn()) {
            LogRead read = log.readForConsumer(next, 700_000, true, log.logEndOffset());
            if (read.cold()) {
                waitedAt.add(next);
            } else {
                next = LogWorld.decode(read, new ArrayList<>());
            }
        }
        assertEquals(List.of(), waitedAt.stream().filter(offset -> offset > 3).toList());
        assertTrue(waitedAt.size() < 10, waitedAt.toString());
        assertNull(log.corruption().takeSuspicion());
    }

    @Test
    void aConsumerContinuesAfterATransientReadErrorDuringVerification() {
        world.nowMs += 60_000;
        awaitRead(0);
        assertTrue(log.readForConsumer(0, 500, true, log.logEndOffset()).cold());
        disk.failReads = true;
        world.turn();
        disk.failReads = false;
        assertNotNull(log.corruption().takeSuspicion());
        assertTrue(log.readForConsumer(0, 500, true, log.logEndOffset()).cold());

        world.nowMs += 1_000;
        assertTrue(log.readForConsumer(0, 500, true, log.logEndOffset()).cold());
        world.turn();
        assertEquals(0, firstOffset(log.readForConsumer(0, 500, true, log.logEndOffset())));
    }

    @Test
    void aProducerSnapshotIsPrefetchedOnce() {
        SnapshotPrefetch prefetch = new SnapshotPrefetch(log.state(), () -> {});
        long offset = log.state().snapshots.latest(Long.MAX_VALUE);

        assertThrows(NotLoadedException.class, () -> prefetch.require(offset));
        world.turn();
        prefetch.require(offset);

        assertEquals(1, disk.prefetches);
    }

    @Test
    void prefetchedRecordsCanBecomeCold() {
        world.faults = "log.read.cold"::equals;
        assertFalse(awaitRead(0).cold());
        world.nowMs += 60_000;
        assertTrue(readWarm(0).cold());
    }

    @Test
    void limitsThePrefetchesInProgress() {
        world.directory.delete(log);
        appendBatches(300);
        assertTrue(log.segmentCount() > PageCacheTracker.MAX_PENDING);
        world.faults = "log.read.cold"::equals;
        for (long offset = 0; offset < log.logEndOffset(); offset += RECORDS) {
            assertTrue(readWarm(offset).cold());
        }
        assertEquals(PageCacheTracker.MAX_PENDING, disk.prefetches);
        world.turn();
        assertFalse(readWarm(0).cold());
        assertTrue(readWarm(log.logEndOffset() - 1).cold());
        world.turn();
        assertFalse(readWarm(log.logEndOffset() - 1).cold());
    }

    @Test
    void aFailedPrefetchRequestsVerificationAndAFailedReadTakesTheDirectoryOffline() {
        world.faults = "log.read.cold"::equals;
        disk.failPrefetches = true;
        awaitRead(0);
        assertNotNull(log.corruption().takeSuspicion());
        disk.failReads = true;
        assertThrows(LogDirectoryOffline.class, () -> readWarm(0));
    }

    @Test
    void ignoresPrefetchesOfAClosedLog() {
        world.faults = "log.read.cold"::equals;
        disk.failPrefetches = true;
        readWarm(0);
        log.close();
        world.turn();
        assertEquals(0, world.prefetched);
        assertNull(world.offline);
    }
}
