/**
 * Uncooperative clients that test coordinator timeouts. They stay alive but never complete a required step, such as
 * revoking partitions, so only a timeout can remove them.
 */
@NullMarked
package dev.seedlog.sim.workload.stubborn;

import org.jspecify.annotations.NullMarked;
