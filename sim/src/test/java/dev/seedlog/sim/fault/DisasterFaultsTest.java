package dev.seedlog.sim.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.sim.plan.DisasterGenerator;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.run.SeedRun;
import dev.seedlog.sim.workload.history.RunSituation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The faults that need an operator complete their recovery procedures, with the checks of an ordinary run. */
class DisasterFaultsTest {

    @Test
    void aLostQuorumIsRecoveredTwice() {
        assertReaches(RunSituation.QUORUM_RECOVERED, "lost-quorum all controllers at 2s, variant 1",
                "lost-quorum all controllers at 12s, variant 2");
    }

    @Test
    void aQuorumIsRecoveredFromABackupThatIsMissingAnElection() {
        assertReaches(RunSituation.STALE_METADATA_RECOVERED, "lost-quorum all controllers at 3s, variant 1",
                "clean-restart the leader of orders-0 at 8s for 1s");
    }

    @Test
    void replicasFetchALogWhoseCorruptBatchWasDiscarded() {
        assertReaches(RunSituation.DISCARD_REPLICATED, "corrupt-partition the leader of orders-0 at 5s");
    }

    private static void assertReaches(RunSituation situation, String... faults) {
        Plan plan = PlanFile.parse("""
                {:topology {:nodes {:members [{} {} {}]}}
                 :settings {:duration "45s"}
                 :workload {:topics [{:name "orders", :partitions 1}]
                            :clients [{:kind :producer} {:kind :consumer}]}}
                """).plan().withFaults(Stream.of(faults).map(Fault::parse).toList());

        SeedResult result = SeedRun.run(DisasterGenerator.withFrequentFlushes(plan));

        assertEquals(List.of(), result.violations());
        assertEquals(List.of(), result.missedFaults());
        assertFalse(result.totals().unreachedSituations().contains(situation), situation.title());
    }
}
