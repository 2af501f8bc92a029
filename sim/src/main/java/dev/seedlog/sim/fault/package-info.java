/** Injects the faults of a plan within the fault budget, and ends them. Begin with {@code Nemesis}. */
package dev.seedlog.sim.fault;
