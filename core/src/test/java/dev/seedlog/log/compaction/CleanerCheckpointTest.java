package dev.seedlog.log.compaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogInternals;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.OffsetCheckpoint;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * The cleaner checkpoint only has the compacted offsets of logs that still have these records. With an outdated offset,
 * a replica would drop committed records when it truncates uncommitted ones.
 */
class CleanerCheckpointTest {

    private static final int MAX_TURNS = 12;
    private static final String FILE = LogWorld.PATH + "/" + LogFileNames.CLEANER_OFFSETS;

    private MemoryDisk disk;
    private CompactedLog compacted;
    private LogWorld world;

    /** Compacts a log of more than 20 records. Returns the offset in the checkpoint. */
    private long compact() {
        disk = new MemoryDisk();
        compacted = CompactedLog.on(disk, 1_000_000);
        world = compacted.world;
        for (int i = 0; i < 20; i++) {
            compacted.put("key" + i % 3 + "=" + i);
        }
        compacted.roll();
        compacted.clean();
        long offset = stored().get(LogWorld.PARTITION);
        assertTrue(offset >= 20, "compacted up to " + offset);
        return offset;
    }

    private SortedMap<?, Long> stored() {
        return OffsetCheckpoint.decode(FILE, disk.content(FILE));
    }

    private void killAndRestart() {
        disk.kill();
        compacted.restart();
    }

    /** The leader has not committed the last record. */
    private void truncatesOnlyTheLastRecord() {
        long end = compacted.log.logEndOffset();
        int records = compacted.all().size();
        compacted.log.truncateTo(end - 1);
        compacted.turns(MAX_TURNS);
        assertEquals(end - 1, compacted.log.logEndOffset());
        assertEquals(records - 1, compacted.all().size());
    }

    private void appendUpTo(long endOffset) {
        while (compacted.log.logEndOffset() < endOffset) {
            compacted.put("key=value");
        }
    }

    @Test
    void aRecreatedLogWasNeverCompacted() {
        for (int turns = 0; turns < MAX_TURNS; turns++) {
            long old = compact();
            world.directory.delete(compacted.log);
            compacted.log = world.directory.create(LogWorld.PARTITION, new Uuid(8, 8), world.config, world);
            compacted.turns(turns);
            compacted.queue("a=1");
            compacted.queue("b=2");
            world.directory.turnWrites().writeAll();
            killAndRestart();
            truncatesOnlyTheLastRecord();
            appendUpTo(old);
            killAndRestart();
            truncatesOnlyTheLastRecord();
        }
    }

    @Test
    void aDeletedLogIsRemovedFromTheCleanerCheckpoint() {
        compact();
        byte[] old = disk.content(FILE);
        world.directory.delete(compacted.log);
        compacted.turns(MAX_TURNS);
        assertTrue(stored().isEmpty(), () -> "stored: " + stored());
        disk.kill();
        // The process may die when it has written the other checkpoints, but not this one.
        disk.put(FILE, old);
        world.start();
        assertTrue(stored().isEmpty(), () -> "stored after a restart: " + stored());
    }

    @Test
    void aTruncatedLogIsCompactedAgainFromItsStart() {
        for (int turns = 0; turns < MAX_TURNS; turns++) {
            long old = compact();
            compacted.log.truncateTo(7);
            compacted.turns(turns);
            killAndRestart();
            if (compacted.log.logEndOffset() > 0) {
                // The files were not truncated yet, so the remaining records would have gaps.
                compacted.log.truncateTo(7);
                compacted.turns(MAX_TURNS);
            }
            assertEquals(0, compacted.log.logEndOffset(), "killed after " + turns + " turns");
            appendUpTo(old);
            assertTrue(world.directory.cleanedUpTo(LogWorld.PARTITION) <= 0);
            killAndRestart();
            truncatesOnlyTheLastRecord();
        }
    }

    /** The copy will replace the log in another log directory. */
    @Test
    void aFutureLogKeepsTheCleanerOffsetOfItsSourceLog() {
        long offset = compact();
        MemoryDisk target = new MemoryDisk();
        LogWorld copies = LogWorld.on(target).start();
        PartitionLog copy = copies.directory.createCopy(compacted.log, copies);
        copies.directory.cleaned(LogWorld.PARTITION, offset, failure -> {});
        for (int i = 0; i < 3; i++) {
            LogWorld.append(copy, Batches.at(1_000).records(1, 10), 0);
        }
        copies.turns(MAX_TURNS);
        copy.truncateTo(2);
        copies.turns(MAX_TURNS);
        assertEquals(offset, copies.directory.cleanedUpTo(LogWorld.PARTITION));
        target.kill();
        copies.start();
        assertEquals(2, LogInternals.compactedBelow(copies.load()));
        assertEquals(offset, copies.directory.cleanedUpTo(LogWorld.PARTITION));
    }

    @Test
    void theChecksumEntryUsesADifferentPartitionInEachLogDirectory() {
        assertNotEquals(partitionOfChecksum("/data/a"), partitionOfChecksum("/data/b"));
    }

    private static int partitionOfChecksum(String directory) {
        byte[] file = OffsetCheckpoint.encodeForCleaner(new TreeMap<>(), directory);
        assertEquals(Map.of(), OffsetCheckpoint.decode(directory, file));
        return Integer.parseInt(new String(file, UTF_8).split(" ", -1)[1]);
    }
}
