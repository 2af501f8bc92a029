/**
 * Defines the plan of a simulated run (nodes, settings, workload and faults) and generates plans from seeds. Start with
 * {@code Plan}, {@code Fault} and {@code PlanGenerator}.
 */
@NullMarked
package dev.seedlog.sim.plan;

import org.jspecify.annotations.NullMarked;
