package dev.seedlog.sim.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.run.SeedRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A fault without its effect is reported with the reason, and a fault with an effect is not. */
class MissedFaultsTest {

    @Test
    void eachMissHasItsReason() {
        Plan plan = PlanFile.parse("""
                {:topology {:nodes {:members [{}]}}
                 :settings {:duration "20s"}
                 :faults ["kill node 1 at 2s for 2s"
                          "kill node 1 at 3s for 1s"
                          "slow-disk node 1 at 3s for 300ms"
                          "pause the leader of topic-0-9 at 3s for 1s"
                          "pause node 1 at 8s for 2s"
                          "power-cut node 1 at 15s for 1s during a write"
                          "controller-chain the active controller at 18s"
                          "kill node 1 at 21s for 1s"]}
                """).plan();

        assertEquals(List.of(
                "1 skipped: the process is down",
                "2 had no effect: the node flushed nothing",
                "3 skipped: its target did not exist at that time",
                "5 incomplete: the fault budget forbids a power cut, so the process was only killed",
                "6 skipped: it needs an active controller and a standby controller",
                "7 skipped: the fault phase ended before this fault was due"),
                SeedRun.run(plan).missedFaults().stream()
                        .map(missed -> plan.faults().indexOf(missed.fault()) + " " + missed.reason()).toList());
    }
}
