package dev.seedlog.sim.fault;

import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.plan.Window;

/**
 * Selects the seeds that can exercise a compound fault: they generate the fault and have enough nodes for it.
 */
public final class GeneratedFaults {

    private GeneratedFaults() {
    }

    /** Whether a kind of fault may hit something in a seed's run. */
    public static boolean mayHit(FaultKind kind, long seed) {
        Plan plan = PlanGenerator.generate(seed);
        boolean ofQuorum = kind == FaultKind.CONTROLLER_CHAIN || kind == FaultKind.BLACKOUT;
        boolean enough = ofQuorum ? plan.topology().members().stream()
                .filter(each -> each.is(ProcessRole.CONTROLLER)).count() > 1 : plan.topology().replicas() > 1;
        return enough && plan.has(kind);
    }

    /** Whether the fault budget lets a broker lose acknowledged records, which the cluster must survive. */
    public static boolean mayLoseRecordsWithinBudget(long seed) {
        Plan plan = PlanGenerator.generate(seed);
        return !plan.settings().beyondBudget() && !plan.topology().isMixed()
                && plan.topology().minIsr().forReplicas(plan.topology().replicas()) > 1;
    }

    /** Whether a power failure is enough to lose such records. */
    public static boolean mayLoseUnflushedRecords(long seed) {
        return mayLoseRecordsWithinBudget(seed) && !PlanGenerator.generate(seed).settings().flushedAcks();
    }

    /** Whether a follower may lose acknowledged records, within the fault budget, while it joins the ISR. */
    public static boolean mayLoseRecordsDuringIsrExpansion(long seed) {
        Plan plan = PlanGenerator.generate(seed);
        return plan.has(FaultKind.LATE_ISR_EXPANSION) && !plan.settings().flushedAcks()
                && !plan.settings().beyondBudget();
    }

    /** Whether a fault of a seed waits for a window. */
    public static boolean aimsAt(Window window, long seed) {
        return PlanGenerator.generate(seed).faults().stream()
                .anyMatch(fault -> fault instanceof Fault.Scheduled scheduled && scheduled.target() == window);
    }
}
