/** Scenarios on a simulated cluster, step by step. Begin with {@link dev.seedlog.sim.scenario.Scenario}. */
@NullMarked
package dev.seedlog.sim.scenario;

import org.jspecify.annotations.NullMarked;
