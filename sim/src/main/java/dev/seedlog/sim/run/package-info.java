/** Runs single seeds and ranges of seeds, and the recovery after their faults. Begin with {@code SeedRun}. */
@NullMarked
package dev.seedlog.sim.run;

import org.jspecify.annotations.NullMarked;
