/**
 * Plans where replicas should be, as a pure function. It starts no move; {@code controller.balance} does. Begin with
 * {@link dev.seedlog.controller.plan.Planner}.
 */
@NullMarked
package dev.seedlog.controller.plan;

import org.jspecify.annotations.NullMarked;
