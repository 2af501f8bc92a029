/** The results of runs: violations with their timelines, verdicts and counts. */
@NullMarked
package dev.seedlog.sim.report;

import org.jspecify.annotations.NullMarked;
