/**
 * Computes replica reassignments as a pure function; {@code controller.balance} executes them. Start with
 * {@link dev.seedlog.controller.plan.Planner}.
 */
@NullMarked
package dev.seedlog.controller.plan;

import org.jspecify.annotations.NullMarked;
