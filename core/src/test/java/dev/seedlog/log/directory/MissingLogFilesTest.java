package dev.seedlog.log.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.segment.CorruptRange;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery distinguishes lost records from deleted ones when segments or checkpoints are missing or corrupt. */
class MissingLogFilesTest extends RestartedDirectoryTest {

    private PartitionLog writtenAndFlushed() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(100);
        world.start();
        register(FIRST, null, true);
        PartitionLog log = world.create();
        for (int i = 0; i < 4; i++) {
            LogWorld.append(log, Batches.at(1_000).records(1, 10), 0);
            log.requestFlush();
            world.turns(5);
        }
        log.highWatermark(4);
        return log;
    }

    private static void assertLacksFirstRecord(PartitionLog log) {
        CorruptRange first = log.corruption().all().get(0);
        assertEquals(List.of(0L, 0L, 1L), List.of(log.logStartOffset(), first.startOffset(), first.endOffset()));
        assertTrue(log.corruption().isEndMissing());
    }

    @Test
    void missingFlushedRecordsAreADataLoss() {
        String log = writtenAndFlushed().directory();
        disk.kill();
        disk.delete(LogFileNames.file(log, 0, LogFileNames.LOG));
        world.start();
        assertTrue(hasAllData(FIRST));
        assertLacksFirstRecord(world.load());
        assertFalse(hasAllData(FIRST));
        kill();
        assertFalse(hasAllData(FIRST), "the loss is remembered");
    }

    /** Seed 189985733066 on commit a02ecf26: the replica was elected, although an ELR member had the records. */
    @Test
    void aSegmentThatEndsInsideABatchIsADataLoss() {
        String first = LogFileNames.file(writtenAndFlushed().directory(), 0, LogFileNames.LOG);
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        disk.kill();
        disk.put(first, Arrays.copyOf(disk.content(first), 30));
        world.start();
        assertLacksFirstRecord(world.load());
    }

    /**
     * Seed 189985733314 on commit a02ecf26: the missing records were mistaken for deleted records, and the leader
     * deleted them too.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKnownHoleAtTheLogStartIsRememberedAfterCheckpointsAreLost(boolean isEmptied) {
        String first = LogFileNames.file(writtenAndFlushed().directory(), 0, LogFileNames.LOG);
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        disk.kill();
        if (isEmptied) {
            disk.put(first, new byte[0]);
        } else {
            disk.delete(first);
        }
        world.start();
        assertLacksFirstRecord(world.load());

        disk.kill();
        disk.delete(LogWorld.PATH + "/" + LogFileNames.RECOVERY_POINTS);
        world.start();
        PartitionLog log = world.load();
        assertEquals(0, log.logStartOffset());
        assertEquals(0, log.corruption().all().get(0).startOffset());
    }

    /** The same seed: the first start after the loss had no checkpoint and no leader epochs. */
    @Test
    void theInventoryShowsAVanishedFirstSegment() {
        String log = writtenAndFlushed().directory();
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        disk.kill();
        disk.delete(LogFileNames.file(log, 0, LogFileNames.LOG));
        disk.delete(log + "/" + LogFileNames.LEADER_EPOCHS);
        disk.delete(LogWorld.PATH + "/" + LogFileNames.LOG_STARTS);
        world.start();

        assertLacksFirstRecord(world.load());
    }

    /** Seed 189985733370 on commit a02ecf26: the newest records of the segment were corrupt. */
    @Test
    void aCorruptSegmentDoesNotExpireByItsReadableTimestampsAlone() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(200).withSegmentMs(Long.MAX_VALUE);
        world.nowMs += world.config.retentionMs();
        world.start();
        PartitionLog written = world.create();
        for (long timestampMs : new long[] {1_000, world.nowMs, world.nowMs}) {
            LogWorld.append(written, Batches.at(timestampMs).records(1, 10), 0);
        }
        written.requestFlush();
        world.turns(5);
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        disk.kill();
        String first = LogFileNames.file(written.directory(), 0, LogFileNames.LOG);
        byte[] bytes = disk.content(first);
        bytes[bytes.length - 1] ^= 1;
        disk.put(first, bytes);
        disk.delete(LogFileNames.file(written.directory(), 0, LogFileNames.INDEX));
        world.start();

        PartitionLog log = world.load();
        log.highWatermark(3);
        assertEquals(1, log.corruption().all().get(0).startOffset());
        assertEquals(0, log.applyRetention());
    }

    @Test
    void aMissingCheckpointedLogIsADataLoss() {
        String log = writtenAndFlushed().directory();
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        disk.kill();
        disk.list(log).forEach(entry -> disk.delete(log + "/" + entry.name()));
        disk.delete(log);
        world.start();
        assertFalse(hasAllData(FIRST));
        kill();
        assertFalse(hasAllData(FIRST), "the loss is remembered");
    }

    private PartitionLog beginningAtOffsetTwo() {
        PartitionLog log = writtenAndFlushed();
        log.deleteRecordsBefore(2, DeletionCause.DELETE_RECORDS);
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        return log;
    }

    @Test
    void aDeletedCheckpointedPartitionIsNoDataLoss() {
        PartitionLog log = beginningAtOffsetTwo();
        world.directory.delete(log);
        kill();
        assertTrue(hasAllData(FIRST), "the files are renamed, but not deleted");
        kill();
        assertTrue(hasAllData(FIRST), "the files are deleted");
        world.turns(5);
        world.stop();
        world.start();
        assertTrue(world.directory.durability().hasAllDataSince(FIRST, 5));
    }

    @Test
    void checkpointsOfADeletedPartitionDoNotAffectARecreatedOne() {
        PartitionLog log = beginningAtOffsetTwo();
        world.directory.delete(log);
        kill();
        register(SECOND, FIRST, true);
        log = world.create();
        for (int i = 0; i < 4; i++) {
            LogWorld.append(log, Batches.at(1_000).records(1, 10), 0);
            world.turns(5);
        }
        kill();
        log = world.load();
        assertEquals(0, log.logStartOffset());
        assertEquals(4, LogWorld.readAll(log, 0, 1_000).size());
    }

    /** Seed 679386667666. The deleted log's directory still exists, so the checkpoints could belong to either log. */
    @Test
    void aRecreatedPartitionKeepsItsLogStartOffsetAfterAKill() {
        PartitionLog deleted = beginningAtOffsetTwo();
        world.directory.delete(deleted);
        PartitionLog log = world.directory.create(LogWorld.PARTITION, new Uuid(5, 6), world.config, world);
        for (int i = 0; i < 4; i++) {
            LogWorld.append(log, Batches.at(1_000).records(1, 10), 0);
            world.turns(5);
        }
        log.highWatermark(4);
        log.deleteRecordsBefore(3, DeletionCause.DELETE_RECORDS);
        world.turns(20);

        kill();
        world.turns(5);
        kill();

        assertEquals(3, world.load().logStartOffset());
    }

    private void loseBeforeALogIsLoaded(String checkpoint) {
        beginningAtOffsetTwo();
        disk.kill();
        disk.delete(LogWorld.PATH + "/" + checkpoint);
        world.start();
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        kill();
        assertEquals(2, world.load().logStartOffset());
        assertTrue(hasAllData(FIRST));
    }

    @Test
    void aLogStartThatWasLostIsNotWrittenAsZeroBeforeTheLogIsLoaded() {
        loseBeforeALogIsLoaded(LogFileNames.LOG_STARTS);
    }

    @Test
    void theLogStartOffsetSurvivesLosingTheRecoveryPointCheckpoint() {
        loseBeforeALogIsLoaded(LogFileNames.RECOVERY_POINTS);
    }

    /** Loads a four-segment log that is missing its second segment and its log start offset checkpoint. */
    private PartitionLog loadedWithHoleAndWithoutStart(long compactedBelow) {
        String log = writtenAndFlushed().directory();
        world.directory.cleaned(LogWorld.PARTITION, compactedBelow, failure -> {});
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        disk.kill();
        disk.delete(LogFileNames.file(log, 1, LogFileNames.LOG));
        // A compaction would have removed the segment from the inventory.
        disk.delete(log + "/" + LogFileNames.INVENTORY);
        disk.delete(log + "/" + LogFileNames.LEADER_EPOCHS);
        disk.delete(LogWorld.PATH + "/" + LogFileNames.LOG_STARTS);
        world.start();
        return world.load();
    }

    /** Seed 709958601804: the second start treated the log as new, and quarantined all records after its gap. */
    @Test
    void aCompactedKafkaLogWithoutARecoveryPointSurvivesAKillAfterLoading() {
        for (int turns = 0; turns < 6; turns++) {
            MemoryDisk ownDisk = new MemoryDisk();
            LogWorld node = LogWorld.on(ownDisk);
            node.config = LogConfig.DEFAULT.withCleanupPolicy(false, true).withSegmentBytes(100);
            PartitionLog log = node.start().create();
            for (int i = 0; i < 4; i++) {
                LogWorld.append(log, Batches.at(1_000).keyed().records(1, 10), 0);
                node.turns(5);
            }
            ownDisk.kill();
            ownDisk.delete(LogFileNames.file(log.directory(), 1, LogFileNames.LOG));
            ownDisk.put(LogWorld.PATH + "/" + LogFileNames.RECOVERY_POINTS, "0\n0\n".getBytes(StandardCharsets.UTF_8));
            node.start().load();
            node.directory.checkpoint(failure -> {});
            node.turns(turns);
            ownDisk.kill();
            log = node.start().load();
            assertEquals(4, log.logEndOffset(), "after " + turns + " turns");
            assertEquals(List.of(), log.corruption().all(), "after " + turns + " turns");
        }
    }

    @Test
    void aStaleKafkaCheckpointIsReplacedWhileAnotherRecoveryPointIsUnknown() {
        writtenAndFlushed();
        disk.kill();
        disk.put(LogWorld.PATH + "/" + LogFileNames.RECOVERY_POINTS,
                "0\n1\norders 0 1\n".getBytes(StandardCharsets.UTF_8));
        world.config = world.config.withCleanupPolicy(false, true);
        PartitionLog log = world.start().load();
        world.directory.report(new TopicPartition("unflushed", 0), new LogOffsets(LogOffsets.NOT_KNOWN, 0, 0));
        log.requestFlush();
        world.turns(10);

        // Imitates a compaction, which writes the checkpoints and then removes the segment at offset 2.
        world.directory.cleaned(LogWorld.PARTITION, 3, failure -> {});
        world.directory.checkpoint(failure -> {});
        world.turns(10);
        disk.cutPower(new SeededRandom(1));
        disk.delete(LogFileNames.file(log.directory(), 2, LogFileNames.LOG));

        log = world.start().load();
        assertEquals(4, log.logEndOffset());
        assertEquals(List.of(), log.corruption().all());
    }

    @Test
    void aCompactionGapDoesNotDetermineTheLogStart() {
        assertEquals(0, loadedWithHoleAndWithoutStart(3).logStartOffset());
        assertTrue(hasAllData(FIRST));
    }

    @Test
    void recordsQuarantinedBeforeAnUncertainLogStartAreADataLoss() {
        assertEquals(2, loadedWithHoleAndWithoutStart(0).logStartOffset());
        assertFalse(hasAllData(FIRST));
    }

    /** A power cut has left a gap at offset 1, and the checkpoints are lost. Snapshots show what was flushed. */
    private PartitionLog loadedWithHoleAndWithoutCheckpoints(boolean wasTruncating) {
        PartitionLog written = writtenAndFlushed();
        written.requestFlush();
        world.turns(5);
        String log = written.directory();
        String first = LogFileNames.file(log, 0, LogFileNames.LOG);
        byte[] restored = disk.content(first);
        if (!wasTruncating) {
            written.highWatermark(4);
            written.deleteRecordsBefore(2, DeletionCause.DELETE_RECORDS);
            world.turns(20);
        }
        disk.cutPower(new SeededRandom(1));
        disk.put(first, restored);
        SmallFiles.deleteIfExists(disk, LogFileNames.file(log, 1, LogFileNames.LOG));
        disk.delete(LogWorld.PATH + "/" + LogFileNames.RECOVERY_POINTS);
        disk.delete(LogWorld.PATH + "/" + LogFileNames.LOG_STARTS);
        disk.delete(LogWorld.PATH + "/" + LogFileNames.CLEANER_OFFSETS);
        if (wasTruncating) {
            disk.put(log + "/" + LogFileNames.TRUNCATING, new byte[0]);
        }
        world.start();
        return world.load();
    }

    /** Seed 20261225308247: retention had deleted offsets 0 and 1, and the power cut restored the first segment. */
    @Test
    void aResurrectedSegmentDoesNotCauseTruncationOfFlushedRecords() {
        PartitionLog log = loadedWithHoleAndWithoutCheckpoints(false);
        assertEquals(2, log.logStartOffset());
        assertEquals(4, log.logEndOffset());
        assertFalse(hasAllData(FIRST), "the log start is uncertain");
    }

    @Test
    void segmentsThatATruncationWasDeletingAreNotKept() {
        PartitionLog log = loadedWithHoleAndWithoutCheckpoints(true);
        assertEquals(0, log.logStartOffset());
        assertEquals(1, log.logEndOffset());
    }

    @Test
    void anOutdatedLogStartCheckpointIsNoDataLoss() {
        PartitionLog log = writtenAndFlushed();
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        byte[] old = disk.content(LogWorld.PATH + "/" + LogFileNames.LOG_STARTS);
        log.deleteRecordsBefore(2, DeletionCause.DELETE_RECORDS);
        world.turns(5);
        LogWorld.append(log, Batches.at(1_000).records(1, 10), 0);
        log.requestFlush();
        world.turns(5);
        disk.kill();
        disk.put(LogWorld.PATH + "/" + LogFileNames.LOG_STARTS, old);
        world.start();
        log = world.load();
        assertEquals(2, log.logStartOffset());
        assertEquals(List.of(), log.corruption().all());
        assertTrue(hasAllData(FIRST));
    }

    @Test
    void aRestoredTruncationMarkerDoesNotHideADataLoss() {
        PartitionLog log = writtenAndFlushed();
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        disk.cutPower(new SeededRandom(1));
        disk.put(log.directory() + "/" + LogFileNames.TRUNCATING, new byte[0]);
        disk.delete(LogFileNames.file(log.directory(), 0, LogFileNames.LOG));
        world.start();
        assertLacksFirstRecord(world.load());
        assertFalse(hasAllData(FIRST));
    }

    @Test
    void aPowerCutDuringCatchUpIsNoDataLoss() {
        world.config = LogConfig.DEFAULT.withFlushesAcknowledged(true);
        world.start();
        register(FIRST, null, true);
        PartitionLog log = world.create();
        world.turns(5);
        String segment = LogFileNames.file(log.directory(), 0, LogFileNames.LOG);
        byte[] durable = disk.content(segment);
        LogWorld.append(log, Batches.at(1_000).records(1, 10), 0);
        log.write();
        log.highWatermark(1);
        world.nowMs += 5_000;
        // The checkpoint is durable before the records are.
        world.timers.expire();
        world.turns(5);
        disk.cutPower(new SeededRandom(1));
        disk.put(segment, durable);
        world.start();
        assertEquals(0, world.load().logEndOffset());
        assertTrue(hasAllData(FIRST));
    }

    @Test
    void aTornUnacknowledgedBatchIsNoDataLoss() {
        PartitionLog log = writtenAndFlushed();
        LogWorld.append(log, Batches.at(1_000).records(1, 10), 0);
        log.write();
        String last = LogFileNames.file(log.directory(), 4, LogFileNames.LOG);
        disk.kill();
        disk.put(last, Arrays.copyOf(disk.content(last), 50));
        world.start();
        assertEquals(4, world.load().logEndOffset());
        assertTrue(hasAllData(FIRST));
    }
}
