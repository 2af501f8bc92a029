package dev.seedlog.log.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.append.AppendOrigin;
import dev.seedlog.log.file.LogFileNames;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class CorruptMarkerTest {

    /** The low byte of the marker's type, counted from its end. */
    private static final int TYPE_FROM_END = 9;

    private final MemoryDisk disk = new MemoryDisk();
    private final LogWorld world = LogWorld.on(disk).start();

    /** A flipped bit turns the commit marker into an abort marker. */
    @Test
    void aTransactionIsUndecidedWhileItsMarkerIsCorrupt() {
        PartitionLog log = world.create();
        LogWorld.append(log, Batches.at(world.nowMs).producer(5, 0, 0).transactional().records(1, 5), 0);
        UnsafeBuffer commit = Batches.at(world.nowMs).producer(5, 0, -1).marker(true, 1);
        log.appendAsLeader(commit, 0, commit.capacity(), 0, AppendOrigin.COORDINATOR);
        world.turn();
        world.stop();
        String directory = log.directory() + "/";
        disk.list(log.directory()).stream().filter(entry -> entry.name().endsWith(LogFileNames.SNAPSHOT))
                .forEach(entry -> disk.put(directory + entry.name(), new byte[1]));
        String segment = LogFileNames.file(log.directory(), 0, LogFileNames.LOG);
        byte[] content = disk.content(segment).clone();
        content[content.length - TYPE_FROM_END] ^= 1;
        disk.put(segment, content);
        world.start();
        PartitionLog corrupted = world.load();
        // This marker ends a later transaction of the producer, and must not decide the first one.
        LogWorld.append(corrupted, Batches.at(world.nowMs).producer(5, 0, 1).transactional().records(1, 5), 0);
        UnsafeBuffer next = Batches.at(world.nowMs).producer(5, 0, -1).marker(true, 1);
        corrupted.appendAsLeader(next, 0, next.capacity(), 0, AppendOrigin.COORDINATOR);
        world.turn();
        corrupted.highWatermark(4);
        assertEquals(0, corrupted.lastStableOffset());

        disk.kill();
        byte[] restored = disk.content(segment).clone();
        restored[content.length - TYPE_FROM_END] ^= 1;
        disk.put(segment, restored);
        PartitionLog repaired = world.start().load();
        repaired.highWatermark(4);
        assertEquals(4, repaired.lastStableOffset());
    }
}
