/** Clients that change a user's ACLs and password while that user is sending requests. */
@NullMarked
package dev.seedlog.sim.workload.security;

import org.jspecify.annotations.NullMarked;
