package dev.seedlog.log.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogInternals;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A power cut may bring back segments that were deleted, and not all of them. */
class ReturnedSegmentTest {

    private final MemoryDisk disk = new MemoryDisk();
    private final LogWorld world = LogWorld.on(disk);

    private static String file(PartitionLog log, long baseOffset, String suffix) {
        return LogFileNames.file(log.directory(), baseOffset, suffix);
    }

    @Test
    void loadsTheLogDespiteLeftoverFiles() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(600).withFlushesAcknowledged(true);
        world.start();
        PartitionLog log = world.create();
        while (log.segmentCount() < 3) {
            LogWorld.append(log, Batches.at(world.nowMs).records(1, 50), 0);
            world.turns(3);
        }
        long end = log.logEndOffset();
        long second = LogInternals.segments(log).get(1).baseOffset();
        long start = LogInternals.segments(log).get(2).baseOffset();
        byte[] returned = disk.content(file(log, 0, LogFileNames.LOG));
        log.highWatermark(end);
        log.deleteRecordsBefore(start, DeletionCause.DELETE_RECORDS);
        boolean[] durable = new boolean[1];
        world.directory.checkpoint(log.partition(), log.checkpointedOffsets(), failure -> durable[0] = true);
        world.turns(10);
        assertEquals(true, durable[0]);
        disk.cutPower(new SeededRandom(1));
        disk.put(file(log, 0, LogFileNames.LOG), returned);
        for (String suffix : new String[] {LogFileNames.LOG, LogFileNames.SNAPSHOT}) {
            SmallFiles.deleteIfExists(disk, file(log, second, suffix));
        }
        SmallFiles.deleteIfExists(disk, file(log, start, LogFileNames.SNAPSHOT));
        world.start();
        PartitionLog loaded = world.load();
        assertNotNull(loaded, () -> "it is not loaded: " + world.recovery.failure());
        assertEquals(start, loaded.logStartOffset());
        assertEquals(end, loaded.logEndOffset());
        assertEquals(1, loaded.segmentCount());
    }

    /** The second process writes the lost checkpoint without the log's start, and dies before it loads the log. */
    @Test
    void aResurrectedSegmentDoesNotTruncateALogWithAnUnknownStartOffset() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(100);
        world.start();
        world.directory.beginRun(new Uuid(1, 1), null, false, () -> {});
        world.turns(3);
        PartitionLog log = world.create();
        for (int i = 0; i < 4; i++) {
            LogWorld.append(log, Batches.at(world.nowMs).records(1, 10), 0);
        }
        world.turns(1);
        byte[] restored = disk.content(file(log, 0, LogFileNames.LOG));
        log.highWatermark(4);
        log.deleteRecordsBefore(2, DeletionCause.DELETE_RECORDS);
        log.requestFlush();
        world.turns(20);
        assertEquals(2, log.segmentCount());
        disk.cutPower(new SeededRandom(1));
        disk.put(file(log, 0, LogFileNames.LOG), restored);
        SmallFiles.deleteIfExists(disk, file(log, 1, LogFileNames.LOG));
        disk.delete(LogWorld.PATH + "/" + LogFileNames.LOG_STARTS);
        world.start();
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        disk.kill();
        world.start();
        PartitionLog loaded = world.load();
        assertEquals(4, loaded.logEndOffset());
        assertEquals(2, loaded.logStartOffset());
    }

    /** Seed 9320982: the segments before discarded records were mistaken for deleted segments, and quarantined. */
    @Test
    void aKnownGapDoesNotImplyADeletionIfTheStartIsUnknown() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(100);
        PartitionLog log = world.start().beginRun().create();
        for (int i = 0; i < 4; i++) {
            LogWorld.append(log, Batches.at(world.nowMs).records(1, 10), 0);
        }
        world.turns(3);
        world.stop();
        disk.delete(file(log, 1, LogFileNames.LOG));
        PartitionLog withHole = world.start().load();
        world.beginRun();
        withHole.acceptHoles();
        world.turns(20);
        disk.kill();
        disk.delete(LogWorld.PATH + "/" + LogFileNames.LOG_STARTS);

        assertEquals(0, world.start().load().logStartOffset());
    }

    /** Seed 6705013326: the replica skipped the records before the gap, and its follower later deleted them. */
    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "0, true", "1, true"})
    void aLostSegmentDoesNotImplyADeletionIfTheCheckpointsAreLost(long lostOffset, boolean isInventoryLost) {
        world.isReplicated = true;
        world.config = LogConfig.DEFAULT.withSegmentBytes(100);
        PartitionLog log = world.start().beginRun().create();
        for (int i = 0; i < 4; i++) {
            LogWorld.append(log, Batches.at(world.nowMs).records(1, 10), 0);
        }
        world.turns(1);
        log.requestFlush();
        world.turns(20);
        disk.cutPower(new SeededRandom(1));
        disk.delete(file(log, lostOffset, LogFileNames.LOG));
        if (isInventoryLost) {
            disk.delete(log.directory() + "/" + LogFileNames.INVENTORY);
        }
        disk.put(LogWorld.PATH + "/" + LogFileNames.LOG_STARTS, new byte[0]);
        disk.put(LogWorld.PATH + "/" + LogFileNames.RECOVERY_POINTS, new byte[0]);

        PartitionLog loaded = world.start().load();

        assertEquals(0, loaded.logStartOffset());
        assertEquals(4, loaded.logEndOffset());
        assertFalse(loaded.corruption().isEmpty(), "the replica must refetch the segment");
    }

    /** A truncation had replaced the first segment by the second one. */
    @Test
    void removesASegmentThatOverlapsThePreviousSegment() {
        world.start();
        PartitionLog log = world.create();
        for (int i = 0; i < 2; i++) {
            LogWorld.append(log, Batches.at(world.nowMs).records(1, 50), 0);
            world.turns(3);
        }
        String first = file(log, 0, LogFileNames.LOG);
        int sizeBytes = disk.content(first).length;
        disk.kill();
        disk.put(file(log, 1, LogFileNames.LOG), new byte[0]);
        world.start();
        PartitionLog loaded = world.load();
        assertEquals(2, loaded.logEndOffset());
        assertEquals(1, loaded.segmentCount());
        loaded.truncateTo(1);
        world.turns(10);
        assertEquals(sizeBytes / 2, disk.content(first).length);
    }
}
