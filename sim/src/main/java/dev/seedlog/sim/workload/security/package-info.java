/** Clients that change the ACLs and the password of a user while that user works. */
@NullMarked
package dev.seedlog.sim.workload.security;

import org.jspecify.annotations.NullMarked;
