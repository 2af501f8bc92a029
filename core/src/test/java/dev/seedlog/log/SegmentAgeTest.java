package dev.seedlog.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.compaction.CompactedLog;
import dev.seedlog.log.config.AgeBasis;
import dev.seedlog.log.config.CompactionConfig;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.record.RecordBatch;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where timestamps are missing or cannot be trusted, age counts from a segment's last write, even after a restart. */
class SegmentAgeTest {

    private static final long RETENTION_MS = 60_000;
    private static final LogConfig BY_WRITE =
            LogConfig.DEFAULT.withAgeBasis(AgeBasis.TIMESTAMP_AND_WRITE, AgeBasis.TIMESTAMP_AND_WRITE);

    private final MemoryDisk disk = new MemoryDisk();
    private final LogWorld world = LogWorld.on(disk).start();
    private PartitionLog log;

    private void append(Batches batch) {
        LogWorld.append(log, batch.records(1, 10), 0);
        log.requestFlush();
        world.turns(5);
        log.highWatermark(log.logEndOffset());
    }

    private void create(LogConfig config) {
        world.config = config.withRetention(RETENTION_MS, -1);
        log = world.create();
    }

    private void restart() {
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        disk.kill();
        log = world.start().load();
        log.highWatermark(log.logEndOffset());
    }

    private void assertExpiresAfter(long lastWriteMs) {
        world.nowMs = lastWriteMs + RETENTION_MS;
        assertEquals(0, log.applyRetention());
        world.nowMs++;
        assertEquals(1, log.applyRetention());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsWithoutTimestampsExpireAfterTheLastWrite(boolean restarts) {
        create(LogConfig.DEFAULT);
        append(Batches.at(RecordBatch.NO_TIMESTAMP));
        world.nowMs += RETENTION_MS / 2;
        append(Batches.at(RecordBatch.NO_TIMESTAMP));
        long lastWriteMs = world.nowMs;
        world.nowMs += RETENTION_MS / 2;
        if (restarts) {
            restart();
        }
        assertExpiresAfter(lastWriteMs);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void byDefaultOldRecordsExpireAfterTheLastWrite(boolean restarts) {
        create(BY_WRITE);
        append(Batches.at(1));
        long lastWriteMs = world.nowMs;
        world.nowMs += RETENTION_MS / 2;
        if (restarts) {
            restart();
        }
        assertExpiresAfter(lastWriteMs);
    }

    @Test
    void byDefaultATimestampAfterTheWriteStillCounts() {
        create(BY_WRITE);
        long timestampMs = world.nowMs + RETENTION_MS;
        append(Batches.at(timestampMs));
        assertExpiresAfter(timestampMs);
    }

    @Test
    void withAnExplicitRetentionTimeOldRecordsNeitherRollNorWait() {
        create(LogConfig.DEFAULT.withSegmentMs(1_000));
        backfill(10);
        assertEquals(1, log.state().segments.size());
        assertEquals(1, log.applyRetention());
    }

    @Test
    void byDefaultABackfillRollsOncePerSegmentTime() {
        create(BY_WRITE.withSegmentMs(1_000));
        backfill(9);
        assertEquals(List.of(0L, 3L, 6L), log.state().segments.all().stream().map(Segment::baseOffset).toList());
    }

    @Test
    void restartsDoNotKeepTheSegmentOfABackfillOpen() {
        create(BY_WRITE.withSegmentMs(1_000));
        for (int i = 0; i < 6; i++) {
            backfill(1);
            restart();
        }
        int segments = log.state().segments.size();
        assertTrue(2 <= segments && segments <= 3, segments + " segments");
    }

    @Test
    void aRestartDoesNotRollTheSegmentOfABackfill() {
        create(BY_WRITE);
        backfill(1);
        restart();
        backfill(1);
        assertEquals(1, log.state().segments.size());
    }

    private void backfill(int batches) {
        for (int i = 0; i < batches; i++) {
            append(Batches.at(1));
            world.nowMs += 400;
        }
    }

    @Test
    void aCorruptSegmentOfAnIdlePartitionExpiresAfterTheLastWrite() {
        create(LogConfig.DEFAULT);
        append(Batches.at(1));
        append(Batches.at(1));
        log.corruption().addMissing(1, 2, "a test has removed it");
        assertExpiresAfter(world.nowMs);
    }

    @Test
    void compactionWaitsForTheLagAfterTheLastWriteAndKeepsThatTime() {
        disk.kill();
        CompactedLog compacted = CompactedLog.on(disk, world.nowMs);
        compacted.world.config = compacted.world.config
                .withCompaction(new CompactionConfig(0, RETENTION_MS, Long.MAX_VALUE, 1));
        compacted.log.updateConfig(compacted.world.config);
        compacted.hasTimestamps = false;
        compacted.put("a=1");
        compacted.put("a=2");
        compacted.roll();
        long rolledMs = compacted.world.nowMs;
        compacted.clean();
        assertEquals(2, compacted.entries().size());

        compacted.world.nowMs += RETENTION_MS;
        compacted.clean();
        assertEquals(1, compacted.entries().size());
        disk.kill();
        compacted.restart();
        assertTrue(compacted.log.state().segments.first().retentionTimestampMs() <= rolledMs);
    }

    @Test
    void aRestartDoesNotPostponeTheExpirationOfAProducerWithOldTimestamps() {
        create(LogConfig.DEFAULT);
        append(Batches.at(1).producer(5, 0, 0));
        world.nowMs += LogConfig.DEFAULT.producerIdExpirationMs() - 1;
        restart();
        log.expireProducers();
        assertNotNull(log.producers().entry(5));

        world.nowMs++;
        log.expireProducers();
        assertNull(log.producers().entry(5));
    }

    @Test
    void aWaitForTheOtherClocksDoesNotRenewAProducer() {
        create(LogConfig.DEFAULT);
        append(Batches.at(1).producer(5, 0, 0));
        world.nowMs += LogConfig.DEFAULT.producerIdExpirationMs();
        world.awaitsClocks = true;
        restart();
        log.expireProducers();
        assertNotNull(log.producers().entry(5));

        world.awaitsClocks = false;
        log.expireProducers();
        assertNull(log.producers().entry(5));
    }

    @Test
    void aLowerFileDeleteDelayDoesNotWaitForEarlierDeletions() {
        create(LogConfig.DEFAULT.withFileDeleteDelayMs(100 * RETENTION_MS));
        append(Batches.at(1));
        log.applyRetention();
        world.turns(10);
        log.updateConfig(log.config().withFileDeleteDelayMs(0));
        append(Batches.at(1));
        log.applyRetention();
        world.runForMs(20);

        assertEquals(2, log.logStartOffset());
        assertFalse(disk.exists(LogFileNames.file(log.directory(), 1, LogFileNames.LOG + LogFileNames.DELETED)));
    }
}
