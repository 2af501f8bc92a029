/**
 * A client that is not polite: it has few permissions, and sends what no client library would. Begin with {@link
 * dev.seedlog.sim.workload.hostile.HostileProgram}, which lists the kinds of actions.
 *
 * <p>Each of its connections checks that no byte of a denied topic arrives. The checks of every run notice if a node
 * stops or other clients make no progress.
 */
@NullMarked
package dev.seedlog.sim.workload.hostile;

import org.jspecify.annotations.NullMarked;
