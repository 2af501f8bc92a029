package dev.seedlog.log.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.OffsetCheckpoint;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Records that replace committed ones are not committed, also after the process was killed. */
class LoweredHighWatermarkTest {

    private final MemoryDisk disk = new MemoryDisk();
    private final LogWorld world = LogWorld.on(disk);

    @BeforeEach
    void commitThreeRecords() {
        world.start();
        PartitionLog log = world.create();
        append(log, 3);
        log.highWatermark(3);
        world.stop();
        world.start();
    }

    private void append(PartitionLog log, int records) {
        for (int i = 0; i < records; i++) {
            LogWorld.append(log, Batches.at(world.nowMs).records(1, 50), 1);
            world.turn();
        }
    }

    private void isCommittedAfterAKill(long highWatermark, long endOffset) {
        disk.kill();
        world.start();
        PartitionLog log = world.load();
        assertEquals(endOffset, log.logEndOffset());
        assertEquals(highWatermark, log.highWatermark());
    }

    @Test
    void truncationLowersTheHighWatermark() {
        PartitionLog log = world.load();
        log.truncateTo(1);
        while (!log.isAppendable()) {
            world.runForMs(1);
        }
        append(log, 3);
        isCommittedAfterAKill(1, 4);
    }

    @Test
    void aRecreatedPartitionHasItsOwnHighWatermark() {
        world.directory.delete(world.load());
        PartitionLog log = world.create();
        world.nowMs++;
        world.turns(5);
        append(log, 2);
        isCommittedAfterAKill(0, 2);
    }

    @Test
    void aRecreatedPartitionDoesNotInheritTheCheckpointsOfTheDeletedOne() {
        world.directory.delete(world.load());
        PartitionLog log = world.directory.create(LogWorld.PARTITION, new Uuid(5, 6), world.config, world);
        LogWorld.append(log, Batches.at(world.nowMs).records(1, 50), 1);
        log.write();
        isCommittedAfterAKill(0, 1);
    }

    private void theEndIsLost() {
        disk.kill();
        String path = LogFileNames.file(LogWorld.PATH + "/" + LogWorld.PARTITION, 0, LogFileNames.LOG);
        disk.put(path, new byte[0]);
        disk.put(LogWorld.PATH + "/" + LogFileNames.RECOVERY_POINTS, OffsetCheckpoint.encode(new TreeMap<>()));
        world.start();
    }

    @Test
    void aLostLogEndLowersTheHighWatermark() {
        theEndIsLost();
        append(world.load(), 2);
        isCommittedAfterAKill(0, 2);
    }

    @Test
    void recoveryFailsIfTheDirectoryIsOffline() {
        theEndIsLost();
        world.directory.health().goOffline("another shard could not write to it", null);
        assertNull(world.load());
        assertInstanceOf(LogDirectoryOffline.class, world.recovery.failure());
    }
}
