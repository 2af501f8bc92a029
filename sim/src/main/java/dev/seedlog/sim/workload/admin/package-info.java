/** Clients that create and administrate topics, their records and groups. Begin with {@code AdminProgram}. */
@NullMarked
package dev.seedlog.sim.workload.admin;

import org.jspecify.annotations.NullMarked;
