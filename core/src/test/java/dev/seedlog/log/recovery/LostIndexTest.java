package dev.seedlog.log.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogFileNames;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A corrupt index below the recovery point is rebuilt from the batches of its segment. */
class LostIndexTest {

    private final MemoryDisk disk = new MemoryDisk();
    private final LogWorld world = LogWorld.on(disk);
    private PartitionLog log;

    private void threeSegments() {
        world.config = LogConfig.DEFAULT.withSegmentBytes(15_000).withIndexIntervalBytes(0)
                .withFlushesAcknowledged(true);
        world.start();
        log = world.create();
        while (log.segmentCount() < 3) {
            LogWorld.append(log, Batches.at(world.nowMs).records(1, 20), 0);
            world.turns(2);
        }
        world.stop();
    }

    private String index() {
        return log.directory() + "/" + LogFileNames.file("", 0, LogFileNames.INDEX).substring(1);
    }

    private void assertFindsEachRecord() {
        for (long offset = 0; offset < log.logEndOffset(); offset++) {
            assertEquals(offset, LogWorld.readAll(log, offset, 1).get(0).baseOffset());
        }
    }

    @Test
    void aRebuiltIndexReplacesTheFormerOne() {
        threeSegments();
        byte[] sound = disk.content(index());
        disk.put(index(), new byte[1]);
        world.start();
        log = world.load();
        assertFindsEachRecord();
        assertEquals(sound.length, disk.content(index()).length);
        assertEquals(0, disk.list(log.directory()).stream().filter(entry -> entry.name().endsWith(".tmp")).count());
    }

    /**
     * After a power cut, nothing checks an index below the recovery point. A partly written index would make readers
     * skip records.
     */
    @Test
    void theFormerIndexStaysUntilTheRebuiltOneIsDurable() {
        threeSegments();
        disk.put(index(), new byte[1]);
        world.start();
        LogRecovery recovery = world.directory.recover(LogWorld.PARTITION, world.config, world, () -> {});
        while (recovery.state() != LogRecovery.State.FLUSHING) {
            assertNotEquals(LogRecovery.State.READY, recovery.advance());
        }
        assertEquals(1, disk.content(index()).length);
        disk.cutPower(new SeededRandom(1));
        world.start();
        log = world.load();
        assertFindsEachRecord();
    }

    /** Otherwise the broker would wait forever for this log at startup. */
    @Test
    void aFailedFlushFailsRecoveryAndNotifiesTheCaller() {
        threeSegments();
        disk.put(index(), new byte[1]);
        world.start();
        AtomicBoolean isWoken = new AtomicBoolean();
        LogRecovery recovery =
                world.directory.recover(LogWorld.PARTITION, world.config, world, () -> isWoken.set(true));
        disk.failFlushes = true;
        while (recovery.state() != LogRecovery.State.FLUSHING) {
            assertNotEquals(LogRecovery.State.READY, recovery.advance());
        }
        disk.complete();
        assertEquals(LogRecovery.State.FAILED, recovery.state());
        assertTrue(isWoken.get());
    }
}
