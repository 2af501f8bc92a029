/**
 * The plan of a run, and how a seed draws it: nodes, settings, workload and faults. Begin with {@code Plan}, {@code
 * Fault} and {@code SwarmDraw}.
 */
@NullMarked
package dev.seedlog.sim.draw;

import org.jspecify.annotations.NullMarked;
