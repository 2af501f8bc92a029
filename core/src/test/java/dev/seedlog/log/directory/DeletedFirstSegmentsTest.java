package dev.seedlog.log.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogFileNames;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * If the checkpoints are lost, only the inventory tells deleted first segments from vanished ones. Seed 3016 on commit
 * 810c7c13: recovery missed a segment that the previous recovery had deleted, and quarantined the rest of the log.
 */
class DeletedFirstSegmentsTest extends RestartedDirectoryTest {

    private PartitionLog log;

    @BeforeEach
    void flushFourSegments() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(100);
        world.start();
        register(FIRST, null, true);
        log = world.create();
        for (int i = 0; i < 4; i++) {
            LogWorld.append(log, Batches.at(1_000).records(1, 10), 0);
            world.turn();
        }
        log.requestFlush();
        world.turns(20);
        assertEquals(4, log.recoveryPoint());
        log.highWatermark(4);
    }

    private boolean hasFirstSegment() {
        return disk.exists(LogFileNames.file(log.directory(), 0, LogFileNames.LOG));
    }

    private PartitionLog loadWithoutCheckpoints() {
        disk.delete(log.directory() + "/" + LogFileNames.LEADER_EPOCHS);
        disk.delete(LogWorld.PATH + "/" + LogFileNames.LOG_STARTS);
        disk.delete(LogWorld.PATH + "/" + LogFileNames.RECOVERY_POINTS);
        world.start();
        return world.load();
    }

    private static void assertIntact(PartitionLog loaded, long startOffset) {
        assertEquals(List.of(), loaded.corruption().all());
        assertEquals(List.of(startOffset, 4L), List.of(loaded.logStartOffset(), loaded.logEndOffset()));
    }

    @Test
    void retentionDeletesNoSegmentBeforeTheInventoryHasTheNewStart() {
        // Start an inventory write, which delays the next inventory write.
        log.allowGapsBelow(1);
        log.deleteRecordsBefore(2, DeletionCause.DELETE_RECORDS);
        for (int turns = 0; turns < 20 && hasFirstSegment(); turns++) {
            world.turn();
        }
        assertFalse(hasFirstSegment());
        disk.kill();

        assertIntact(loadWithoutCheckpoints(), 2);
    }

    private PartitionLog restartWithAStartThatOnlyTheCheckpointHas() {
        Map<String, byte[]> files = disk.all(log.directory());
        log.deleteRecordsBefore(2, DeletionCause.DELETE_RECORDS);
        world.turns(20);
        disk.kill();
        files.forEach(disk::put);
        world.start();
        return world.load();
    }

    @Test
    void recoveryDeletesNoSegmentBeforeTheInventoryHasTheNewStart() {
        assertIntact(restartWithAStartThatOnlyTheCheckpointHas(), 2);
        disk.kill();

        assertIntact(loadWithoutCheckpoints(), 0);
    }

    @Test
    void retentionDeletesTheSegmentsThatRecoveryHasLeft() {
        PartitionLog loaded = restartWithAStartThatOnlyTheCheckpointHas();
        assertTrue(hasFirstSegment());

        loaded.applyRetention();
        world.turns(20);

        assertFalse(hasFirstSegment());
        disk.kill();
        assertIntact(loadWithoutCheckpoints(), 2);
    }

    @Test
    void aMissingFirstSegmentDoesNotTruncateTheLogAfterAPowerFailure() {
        world.directory.checkpoint(failure -> {});
        world.turns(5);
        disk.cutPower(new SeededRandom(1));
        disk.delete(LogFileNames.file(log.directory(), 0, LogFileNames.LOG));

        PartitionLog loaded = loadWithoutCheckpoints();

        assertEquals(4, loaded.logEndOffset());
        assertEquals(0, loaded.corruption().all().get(0).startOffset());
    }
}
