/** Runs the simulator's clients and history checks against real clusters. */
@NullMarked
package dev.seedlog.sim.live;

import org.jspecify.annotations.NullMarked;
