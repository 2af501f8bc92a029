/** Runs single seeds and ranges of seeds, and the recovery after their faults. Begin with {@code SeedRun}. */
package dev.seedlog.sim.run;
