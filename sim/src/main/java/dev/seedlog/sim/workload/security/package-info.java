/** Clients that change the ACLs and the password of a user while that user works. */
package dev.seedlog.sim.workload.security;
