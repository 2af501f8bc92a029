package dev.seedlog.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** {@code PendingFetchTest} tests the limit within one log directory. */
class PrefetchLimitTest {

    @Test
    void aStalledDiskDoesNotStopPrefetchesFromAnotherDisk() {
        PrefetchLimit limit = new PrefetchLimit(1);
        for (int directory = 0; directory < 2; directory++) {
            MemoryDisk disk = new MemoryDisk();
            LogWorld world = LogWorld.on(disk).start();
            PartitionLog log = world.create();
            LogWorld.append(log, Batches.at(1).records(1, 20), 3);
            world.turn();
            world.nowMs += 60_000;

            limit.read(log, Integer.MAX_VALUE, () -> log.readWarm(0, 1, true, log.logEndOffset()));

            assertEquals(1, disk.prefetches, "directory " + directory);
        }
    }
}
