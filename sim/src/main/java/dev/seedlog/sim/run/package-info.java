/** Runs single seeds and ranges of seeds. Begin with {@code SeedRun}. */
@NullMarked
package dev.seedlog.sim.run;

import org.jspecify.annotations.NullMarked;
