/**
 * Reports the results of runs: violations with their event timelines, verdicts and coverage counters. Start with
 * {@code Timeline}. Events are selected by type and subject, never by their text.
 */
@NullMarked
package dev.seedlog.sim.report;

import org.jspecify.annotations.NullMarked;
