package dev.seedlog.sim.replay;

import dev.seedlog.sim.plan.Durations;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.workload.plan.TopicPlan;

/**
 * The dimensions of a simulation plan that shrinking tries to reduce when minimizing a failing run.
 *
 * @param faults the number of injected faults, including rare code paths that the simulator forces
 * @param clients the number of clients, counting both workload clients and optional clients
 * @param nodes the number of broker and controller nodes
 * @param partitions the initial partition count across the workload's topics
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
