/**
 * Saves plans to files, replays them, and shrinks failing plans. Start with {@code PlanFile} and {@code Shrinker}. The
 * command-line tools are in {@code sim.cli}.
 */
@NullMarked
package dev.seedlog.sim.replay;

import org.jspecify.annotations.NullMarked;
