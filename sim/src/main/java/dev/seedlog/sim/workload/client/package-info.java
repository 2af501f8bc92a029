/** The base classes of all clients, and the state that they share in a run. Begin with {@code ClientShard}. */
@NullMarked
package dev.seedlog.sim.workload.client;

import org.jspecify.annotations.NullMarked;
