package dev.seedlog.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.compaction.CompactedLog;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.BatchCursor;
import java.util.List;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Truncation quarantines records that may have been committed. The log has offsets 0 to 5, two per segment. */
class TruncatedRecordsTest {

    private MemoryDisk disk;
    private CompactedLog writer;

    private PartitionLog logCommittedUpTo(long highWatermark) {
        disk = new MemoryDisk();
        writer = CompactedLog.on(disk, 1_000_000);
        for (int offset = 0; offset < 6; offset++) {
            LogWorld.append(writer.log, Batches.at(offset).keyed().records(1, 10), 0);
            writer.log.write();
            if (offset == 1 || offset == 3) {
                writer.log.storage().rollAt(offset + 1);
            }
        }
        writer.log.highWatermark(highWatermark);
        return writer.log;
    }

    private List<Long> offsetsIn(String... suffixes) {
        TreeSet<Long> offsets = new TreeSet<>();
        disk.all(LogWorld.PATH).forEach((path, bytes) -> {
            if (List.of(suffixes).stream().anyMatch(path::endsWith)) {
                BatchCursor cursor = new BatchCursor().wrap(new UnsafeBuffer(bytes), 0, bytes.length);
                while (cursor.next() == BatchCursor.Step.BATCH && cursor.batch().isCrcValid()) {
                    offsets.add(cursor.batch().baseOffset());
                }
            }
        });
        return List.copyOf(offsets);
    }

    private List<Long> quarantine() {
        writer.world.runForMs(20);
        assertTrue(writer.log.isAppendable());
        disk.cutPower(new SeededRandom(1));
        return offsetsIn(LogFileNames.STRAY);
    }

    @Test
    void uncommittedRecordsAreDeleted() {
        logCommittedUpTo(3).truncateTo(3);
        assertEquals(List.of(), quarantine());
    }

    @Test
    void truncatingCommittedRecordsQuarantinesTheEntireTail() {
        logCommittedUpTo(3).truncateTo(1);
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L), quarantine());
        assertEquals(2, writer.log.quarantinedCommittedRecords());
    }

    @Test
    void aFullTruncationDeletesOnlyTheSegmentsBelowTheNewStart() {
        logCommittedUpTo(6).truncateFullyAndStartAt(2);
        assertEquals(List.of(2L, 3L, 4L, 5L), quarantine());
        logCommittedUpTo(6).truncateFullyAndStartAt(6);
        assertEquals(List.of(), quarantine());
    }

    @Test
    void aSecondTruncationSupersedesAPendingTruncation() {
        for (int turns = 0; turns < 10; turns++) {
            logCommittedUpTo(6).truncateTo(3);
            writer.world.runForMs(turns);
            writer.log.truncateTo(0);
            assertEquals(List.of(0L, 1L, 2L, 3L, 4L, 5L), quarantine());
        }
    }

    @Test
    void recordsAreQuarantinedAfterAKillThatCameBeforeTheCheckpoint() {
        logCommittedUpTo(6);
        disk.kill();
        writer.log = writer.world.start().load();
        assertEquals(0, writer.log.highWatermark());
        writer.log.truncateTo(3);
        assertEquals(List.of(3L, 4L, 5L), quarantine());
    }

    @Test
    void aPowerCutDuringTheTruncationLosesNoFlushedRecord() {
        for (int seed = 0; seed < 100; seed++) {
            logCommittedUpTo(6).requestFlush();
            writer.world.turns(10);
            writer.log.truncateTo(seed % 2);
            writer.world.runForMs(seed / 10);
            disk.cutPower(new SeededRandom(seed));
            assertEquals(List.of(0L, 1L, 2L, 3L, 4L, 5L), offsetsIn(LogFileNames.LOG, LogFileNames.STRAY));
        }
    }
}
