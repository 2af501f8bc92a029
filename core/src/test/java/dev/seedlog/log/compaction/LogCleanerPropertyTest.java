package dev.seedlog.log.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.PartitionLog;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compaction keeps its guarantees over random histories, configurations and crashes. */
class LogCleanerPropertyTest {

    private static final int MAX_OPERATIONS = 600;

    @net.jqwik.api.Tag("slow")
    @Property(tries = 400, shrinking = ShrinkingMode.OFF)
    void readersSeeTheNewestValueOfEachKeyInMoreRuns(@ForAll long seed) {
        readersSeeTheNewestValueOfEachKey(seed);
    }

    @Property(tries = 100, shrinking = ShrinkingMode.OFF)
    void readersSeeTheNewestValueOfEachKey(@ForAll long seed) {
        new CleaningRun(seed, new CleaningRun.Totals()).run(0);
    }

    /** Recovery finds the unflushed records of a killed process, but a later power cut may still lose them. */
    @Test
    void aPowerCutAfterAKillMayLoseUnflushedRecords() {
        int lost = 0;
        for (long seed = 1; seed <= 20; seed++) {
            CleaningRun run = new CleaningRun(seed, new CleaningRun.Totals());
            run.start();
            run.append();
            run.crash(false);
            PartitionLog found = run.compacted.log;
            assertTrue(found.logEndOffset() > 0);
            assertEquals(0, found.flushedEndOffset());
            run.crash(true);
            lost += run.compacted.log.logEndOffset() == 0 ? 1 : 0;
        }
        assertTrue(lost > 0, "no power cut took anything");
    }

    /** The first process of each history is killed at each disk operation in turn. */
    @Tag("slow")
    @Test
    void aCrashAtAnyDiskOperationLeavesTheOldOrTheNewSegments() {
        CleaningRun.Totals totals = new CleaningRun.Totals();
        for (long operations = 1; operations <= MAX_OPERATIONS; operations++) {
            for (long seed = operations; seed < operations + 100; seed += 50) {
                try {
                    new CleaningRun(seed, totals).run(operations);
                } catch (RuntimeException | AssertionError e) {
                    throw new AssertionError("seed " + seed + ", operation " + operations + ": " + e.getMessage(), e);
                }
            }
        }
        assertTrue(totals.gone > 1_000 && totals.tombstonesGone > 5 && totals.kills > 100 && totals.powerCuts > 100
                && totals.swapsCompleted > 20 && totals.killedWhileCleaning > 100
                && totals.cutWhileTidyingUp > 100, totals::toString);
    }
}
