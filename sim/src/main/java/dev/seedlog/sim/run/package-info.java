/** Runs the simulation for a single seed or a range of seeds. Start with {@code SeedRun}. */
@NullMarked
package dev.seedlog.sim.run;

import org.jspecify.annotations.NullMarked;
