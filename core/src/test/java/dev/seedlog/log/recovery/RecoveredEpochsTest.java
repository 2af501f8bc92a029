package dev.seedlog.log.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.compaction.CompactedLog;
import dev.seedlog.log.epoch.EpochEnd;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.file.LogFileNames;
import org.junit.jupiter.api.Test;

/** Recovery corrects the leader epochs of the checkpoint by the batches, of which compaction has removed some. */
class RecoveredEpochsTest {

    private final LeaderEpochCache epochs = new LeaderEpochCache();

    /** Otherwise a follower would keep diverging records of the first epoch at its end. */
    @Test
    void compactionKeepsTheStartOffsetOfAnEpoch() {
        MemoryDisk disk = new MemoryDisk();
        CompactedLog compacted = CompactedLog.on(disk, 1_000_000);
        compacted.put("a=1");
        compacted.put("b=1");
        compacted.leaderEpoch = 1;
        compacted.log.beginEpoch(1);
        compacted.put("a=2");
        compacted.roll();
        compacted.put("a=3");
        compacted.put("b=3");
        compacted.roll();
        compacted.clean();
        disk.kill();
        disk.delete(LogWorld.PATH + "/" + LogFileNames.RECOVERY_POINTS);
        compacted.restart();

        assertEquals(new EpochEnd(0, 2), compacted.log.endOffsetFor(0));
    }

    @Test
    void aBatchOfALaterEpochReplacesAnEpochThatWasTruncated() {
        assign(0, 0, 1, 13);
        epochs.found(0, 5, 5);
        epochs.found(2, 12, 12);
        assertEquals("0@0 2@12", text());
    }

    @Test
    void aBatchOfAnEarlierEpochShowsThatALaterOneWasTruncated() {
        assign(0, 0, 1, 13, 3, 17);
        epochs.found(0, 12, 14);
        assertEquals("0@0 3@17", text());
    }

    @Test
    void withoutACheckpointAnEpochBeginsWithItsFirstBatch() {
        epochs.found(0, 3, 4);
        epochs.found(0, 5, 6);
        epochs.found(2, 7, 7);
        assertEquals("0@3 2@7", text());
    }

    private void assign(int... epochsAndStarts) {
        for (int i = 0; i < epochsAndStarts.length; i += 2) {
            epochs.assign(epochsAndStarts[i], epochsAndStarts[i + 1]);
        }
    }

    private String text() {
        return String.join(" ", epochs.entries().stream().map(entry -> entry.epoch() + "@" + entry.startOffset())
                .toList());
    }
}
