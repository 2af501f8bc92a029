/** Runs single seeds and ranges of seeds. Start with {@code SeedRun}. */
@NullMarked
package dev.seedlog.sim.run;

import org.jspecify.annotations.NullMarked;
