package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LiveRunMutantTest {

    /** Runs on real clusters compare the output of their pipelines with the input, as simulated ones do. */
    @Tag("slow")
    @Test
    void aRecordThatIsNotTransformedIsFound() {
        Bug bug = Bug.in("client.txn.ConsumeTransformProduce$Records", "onRecord/2",
                PlantedClientBugs.OddOffsetsOnly.class);
        String verdict = MutantWorld.with(bug, VerdictOfLiveRun.class).apply("", 1L);
        assertTrue(verdict.contains("unprocessed"), verdict);
    }
}
