/** Injects the faults of a plan within the fault budget, and ends them. Begin with {@code Nemesis}. */
@NullMarked
package dev.seedlog.sim.fault;

import org.jspecify.annotations.NullMarked;
