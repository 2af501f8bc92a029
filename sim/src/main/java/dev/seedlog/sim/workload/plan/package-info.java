/** The topics and clients of a workload, as immutable values. Start with {@code WorkloadPlan}. */
@NullMarked
package dev.seedlog.sim.workload.plan;

import org.jspecify.annotations.NullMarked;
