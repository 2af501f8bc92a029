/** Clients that create and administrate topics, their records and groups. Begin with {@code AdminProgram}. */
package dev.seedlog.sim.workload.admin;
