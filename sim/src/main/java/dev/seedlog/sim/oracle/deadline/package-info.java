/** Checks that controllers, leaders and coordinators enforce their timeouts. Start with {@code DeadlineWatches}. */
@NullMarked
package dev.seedlog.sim.oracle.deadline;

import org.jspecify.annotations.NullMarked;
