package dev.seedlog.log.quarantine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.compaction.CompactedLog;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogFileNames;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * With a limit of 0, a quarantined file is deleted only if it is a copy of the log's batches, or if it has expired. The
 * log has six batches.
 */
class QuarantinedFilesTest {

    private static final int BATCHES = 6;
    private static final long RETENTION_MS = 60_000;

    private final MemoryDisk disk = new MemoryDisk();
    private final CompactedLog writer = CompactedLog.on(disk, 1_000_000);
    private final PartitionLog log = writer.log;
    private final String segment = LogFileNames.file(log.directory(), 0, LogFileNames.LOG);
    private final String copy = segment + LogFileNames.straySegment("truncated", writer.world.nowMs, 1);
    private boolean hasLeader = true;
    private final QuarantinedFiles files = new QuarantinedFiles(log.storage(), 0, () -> hasLeader, () -> {});
    private byte[] batches;

    @BeforeEach
    void fill() {
        log.updateConfig(LogConfig.DEFAULT);
        for (int offset = 0; offset < BATCHES; offset++) {
            LogWorld.append(log, Batches.at(offset).keyed().records(1, RefetchCheck.SLICE_BYTES / 3), 0);
            log.write();
        }
        batches = disk.all(LogWorld.PATH).get(segment).clone();
    }

    private void write(String path, byte[] bytes) {
        DiskFile file = disk.open(path, OpenMode.CREATE);
        file.write(0, new BufferSlice[] {BufferSlice.of(bytes)}, 1);
        file.close();
    }

    private boolean isDeleted() {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[RefetchCheck.SLICE_BYTES]);
        for (int round = 0; round < 10; round++) {
            files.beginRound();
            while (files.advance(() -> buffer) && disk.exists(copy)) {
                writer.world.turns(1);
            }
        }
        return !disk.exists(copy);
    }

    @Test
    void deletesAQuarantinedFileOnceItsRecordsAreCommittedAndFlushed() {
        write(copy, batches);
        log.highWatermark(BATCHES - 1);
        assertFalse(isDeleted());

        log.highWatermark(BATCHES);
        assertTrue(isDeleted());
        disk.cutPower(new SeededRandom(1));
        assertArrayEquals(batches, disk.all(LogWorld.PATH).get(segment));
    }

    @Test
    void keepsAQuarantinedFileIfTheLogHasACorruptRecord() {
        write(copy, batches);
        batches[batches.length - 1] ^= 1;
        write(segment, batches);
        log.highWatermark(BATCHES);
        assertFalse(isDeleted());
    }

    @Test
    void keepsAQuarantinedFileWithTrailingBytes() {
        write(copy, Arrays.copyOf(batches, batches.length + 1));
        log.highWatermark(BATCHES);
        assertFalse(isDeleted());
    }

    @Test
    void keepsAQuarantinedFileThatEndsWithAPartialBatch() {
        write(copy, Arrays.copyOf(batches, batches.length - 1));
        log.highWatermark(BATCHES);
        assertFalse(isDeleted());
    }

    @Test
    void deletesAFileWhenItsQuarantineIsOlderThanTheRetention() {
        write(copy, batches);
        log.updateConfig(LogConfig.DEFAULT.withRetention(RETENTION_MS, -1));
        writer.world.nowMs += RETENTION_MS;
        assertFalse(isDeleted(), "the records are old, but the quarantine is not");

        writer.world.nowMs++;
        assertTrue(isDeleted());
    }

    @Test
    void keepsAFileUntilARecordAfterCorruptBytesHasExpired() {
        LogWorld.append(log, Batches.at(writer.world.nowMs + RETENTION_MS).keyed().records(1, 10), 0);
        log.write();
        byte[] content = disk.all(LogWorld.PATH).get(segment).clone();
        Arrays.fill(content, 0, batches.length - 1, (byte) 0);
        write(copy, content);
        log.updateConfig(LogConfig.DEFAULT.withRetention(RETENTION_MS, -1));
        writer.world.nowMs += 2 * RETENTION_MS;
        assertFalse(isDeleted());

        writer.world.nowMs++;
        assertTrue(isDeleted());
    }

    @ParameterizedTest
    @CsvSource({"false, 0, true", "true, -1, true", "true, 0, false"})
    void ageDeletesNothingWithoutRetentionOrWithoutALeader(boolean deletes, long retentionMs, boolean isLed) {
        write(copy, batches);
        hasLeader = isLed;
        log.updateConfig(LogConfig.DEFAULT.withCleanupPolicy(deletes, !deletes).withRetention(retentionMs, 0));
        writer.world.nowMs += RETENTION_MS;
        assertFalse(isDeleted());
    }
}
