package dev.seedlog.log.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.LogFileNames;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recovery quarantines the invalid bytes of a tail, and any valid batches after them in a separate file. */
class CorruptTailTest {

    private final MemoryDisk disk = new MemoryDisk();
    private final LogWorld world = LogWorld.on(disk).start();

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 1"})
    void theTailIsQuarantined(int tornBatch, int quarantinedFiles) {
        PartitionLog log = world.create();
        for (int i = 0; i < 3; i++) {
            LogWorld.append(log, Batches.at(world.nowMs).records(1, 20), 0);
        }
        world.turns(3);
        disk.kill();
        String path = LogFileNames.file(log.directory(), 0, LogFileNames.LOG);
        byte[] content = disk.content(path);
        content[(tornBatch + 1) * content.length / 3 - 1] ^= 1;
        disk.put(path, content);

        assertEquals(tornBatch, world.start().load().logEndOffset());
        assertEquals(quarantinedFiles,
                disk.list(log.directory()).stream().filter(entry -> entry.name().endsWith("-stray")).count());
    }
}
