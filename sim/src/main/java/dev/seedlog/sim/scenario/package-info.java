/**
 * An API for scripted, step-by-step tests on a simulated cluster. Start with {@link dev.seedlog.sim.scenario.Scenario}.
 */
@NullMarked
package dev.seedlog.sim.scenario;

import org.jspecify.annotations.NullMarked;
