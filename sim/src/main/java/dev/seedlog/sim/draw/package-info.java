/**
 * The plan of a run, and how a seed draws it: nodes, settings, workload and faults. Begin with {@code Plan}, {@code
 * Fault} and {@code SwarmDraw}.
 */
package dev.seedlog.sim.draw;
