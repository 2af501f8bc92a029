/**
 * Defines the ACL test user, whose permissions change during a run, along with the operations that the user attempts
 * and the ACLs that allow them.
 */
@NullMarked
package dev.seedlog.sim.workload.acl;

import org.jspecify.annotations.NullMarked;
