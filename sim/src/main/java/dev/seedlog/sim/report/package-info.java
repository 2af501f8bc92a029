/**
 * The results of runs: violations with their timelines, verdicts and counts. Begin with {@code Timeline}. Events are
 * selected by their types and subjects, never by their words.
 */
@NullMarked
package dev.seedlog.sim.report;

import org.jspecify.annotations.NullMarked;
