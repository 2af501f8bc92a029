/** The user whose permissions change during a run, its operations, and the ACLs that allow them. */
@NullMarked
package dev.seedlog.sim.workload.acl;

import org.jspecify.annotations.NullMarked;
