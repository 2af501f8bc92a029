/** Observes responses on the network, and checks that the state that a response confirms is durable. */
@NullMarked
package dev.seedlog.sim.oracle.response;

import org.jspecify.annotations.NullMarked;
