/**
 * Fault injection for simulated clusters. Injects and heals the faults of a plan, within the limits of the fault
 * budget. Start with {@code Nemesis}.
 */
@NullMarked
package dev.seedlog.sim.fault;

import org.jspecify.annotations.NullMarked;
