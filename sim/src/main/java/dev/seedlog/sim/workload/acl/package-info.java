/** The user whose permissions change during a run, its operations, and the ACLs that allow them. */
package dev.seedlog.sim.workload.acl;
