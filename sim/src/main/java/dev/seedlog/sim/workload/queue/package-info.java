/** Share group clients: the consumers (workers) and the group's admin client. */
@NullMarked
package dev.seedlog.sim.workload.queue;

import org.jspecify.annotations.NullMarked;
