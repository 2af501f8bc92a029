/** Admin clients that create topics and manage topics, records and groups. Start with {@code AdminProgram}. */
@NullMarked
package dev.seedlog.sim.workload.admin;

import org.jspecify.annotations.NullMarked;
