package dev.seedlog.log.directory;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;

/** The base of tests in which a broker registers, crashes, and asks its log directory whether it has all data. */
abstract class RestartedDirectoryTest {

    static final Uuid FIRST = new Uuid(1, 1);
    static final Uuid SECOND = new Uuid(1, 2);
    static final long NO_EPOCH = -1;

    final MemoryDisk disk = new MemoryDisk();
    final LogWorld world = LogWorld.on(disk);

    void register(Uuid incarnation, Uuid registered, boolean acksFlushed) {
        boolean[] may = new boolean[1];
        world.directory.beginRun(incarnation, registered, acksFlushed, () -> may[0] = true);
        assertFalse(may[0], "it is not durable yet");
        world.turns(3);
        assertTrue(may[0]);
    }

    boolean hasAllData(Uuid incarnation) {
        return world.directory.durability().hasAllDataSince(incarnation, NO_EPOCH);
    }

    void kill() {
        disk.kill();
        world.start();
    }

    void cutPower() {
        disk.cutPower(new SeededRandom(1));
        world.start();
    }
}
