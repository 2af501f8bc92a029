package dev.seedlog.log.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.file.LogFileNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A segment swap removes segments from the inventory. They must be listed again if the swap is interrupted. */
class InterruptedSwapTest {

    private static final int MAX_TURNS = 30;

    private enum Interruption {
        CLEAN_SHUTDOWN, KILL
    }

    /** Seed 424727909448: the missing records looked like a compaction gap, and the replica rejoined the ISR. */
    @ParameterizedTest
    @EnumSource
    void anEmptiedSegmentIsDetectedAfterwards(Interruption interruption) {
        boolean wasSwapInterrupted = false;
        for (int turns = 0; turns < MAX_TURNS; turns++) {
            MemoryDisk disk = new MemoryDisk();
            CompactedLog compacted = CompactedLog.on(disk, 1_000_000);
            compacted.put("a=1", "a=2", "b=1");
            compacted.roll();
            compacted.world.nowMs += CompactedLog.BACKOFF_MS + 1;
            compacted.turns(turns);
            wasSwapInterrupted |= compacted.files().stream().anyMatch(name -> name.endsWith(LogFileNames.SWAP));
            if (interruption == Interruption.KILL) {
                disk.kill();
                compacted.restart();
                assertTrue(compacted.log.corruption().isEmpty(), "false alarm after " + turns + " turns");
                compacted.cleaner.stop();
                compacted.turns(MAX_TURNS);
                disk.kill();
            } else {
                compacted.cleaner.stop();
                compacted.world.stop();
            }
            String first = LogFileNames.file(compacted.log.directory(), 0, LogFileNames.LOG);
            disk.put(disk.exists(first) ? first : first + LogFileNames.SWAP, new byte[0]);

            compacted.restart();

            assertFalse(compacted.log.corruption().isEmpty(), "undetected after " + turns + " turns");
        }
        assertTrue(wasSwapInterrupted);
    }

    /** Seed 756579625539: consumers received the aborted records, and compaction removed their marker. */
    @Test
    void aLostTransactionIndexDoesNotCommitAbortedRecords() {
        for (int turns = 0; turns < MAX_TURNS; turns++) {
            MemoryDisk disk = new MemoryDisk();
            CompactedLog compacted = CompactedLog.on(disk, 1_000_000);
            compacted.putBy(7, 0, true, "a=aborted");
            compacted.end(7, false);
            compacted.roll();
            compacted.world.nowMs += CompactedLog.BACKOFF_MS + 1;
            compacted.turns(turns);
            disk.kill();
            String index = LogFileNames.file(compacted.log.directory(), 0, LogFileNames.TXN_INDEX);
            if (disk.exists(index)) {
                disk.put(index, new byte[0]);
            }

            compacted.restart();

            assertEquals(1, compacted.log.lookup().abortedTransactions(0, 2).size(), "after " + turns + " turns");
        }
    }
}
