/** Clients that stay alive and never do what they were asked to, so that only a timer can remove them. */
@NullMarked
package dev.seedlog.sim.workload.stubborn;

import org.jspecify.annotations.NullMarked;
