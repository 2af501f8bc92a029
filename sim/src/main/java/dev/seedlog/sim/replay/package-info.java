/**
 * A run as data: the file of a plan, its replay, and the shrinking of a plan that fails. Begin with {@code PlanFile}
 * and {@code Shrinker}. The commands are in {@code sim.cli}.
 */
@NullMarked
package dev.seedlog.sim.replay;

import org.jspecify.annotations.NullMarked;
