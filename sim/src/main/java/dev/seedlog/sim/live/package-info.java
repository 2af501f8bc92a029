/** Runs the simulator's clients on real clusters, with the same checks. */
@NullMarked
package dev.seedlog.sim.live;

import org.jspecify.annotations.NullMarked;
