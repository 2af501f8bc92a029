/** Base classes for workload clients, and the state that clients share during a run. Start with {@code ClientShard}. */
@NullMarked
package dev.seedlog.sim.workload.client;

import org.jspecify.annotations.NullMarked;
