package dev.seedlog.sim.replay;

import dev.seedlog.sim.plan.Durations;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.workload.plan.TopicPlan;

/**
 * The measures of a plan's size that shrinking tries to reduce.
 *
 * @param faults all faults, forced rare paths included
 * @param clients the clients of the workload and the optional ones
 * @param nodes brokers and controllers
 * @param partitions the initial partitions of the workload's topics
 * @param durationNanos the time until the workload and the faults end
 */
public record PlanSize(int faults, int clients, int nodes, int partitions, long durationNanos) {

    /** Measures a plan. */
    public static PlanSize of(Plan plan) {
        return new PlanSize(plan.faults().size(), plan.clientIds().size(), plan.topology().members().size(),
                plan.workload().topics().stream().mapToInt(TopicPlan::partitions).sum(),
                plan.settings().durationNanos());
    }

    /** For example {@code 1 fault, 2 clients, 3 nodes, 1 partition, 4 s}. */
    @Override
    public String toString() {
        return count(faults, "fault") + ", " + count(clients, "client") + ", " + count(nodes, "node") + ", "
                + count(partitions, "partition") + ", " + Durations.text(durationNanos);
    }

    private static String count(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
