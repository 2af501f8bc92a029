/**
 * Fault injection for simulated clusters. Injects and heals the faults listed in a simulation plan, within the fault
 * budget (the faults that the cluster must tolerate). Start with {@code Nemesis}.
 */
@NullMarked
package dev.seedlog.sim.fault;

import org.jspecify.annotations.NullMarked;
