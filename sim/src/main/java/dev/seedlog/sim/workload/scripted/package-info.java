/**
 * Clients that send fixed sequences of valid requests to reach states that ordinary clients avoid, such as a full group
 * or an expired offset. Their operations are not recorded in the history.
 */
@NullMarked
package dev.seedlog.sim.workload.scripted;

import org.jspecify.annotations.NullMarked;
