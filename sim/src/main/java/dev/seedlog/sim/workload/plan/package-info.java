/** The topics and clients of a workload, as immutable values. Begin with {@code WorkloadPlan}. */
package dev.seedlog.sim.workload.plan;
