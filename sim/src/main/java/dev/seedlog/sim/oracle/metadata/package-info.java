/** Checks the metadata quorum and the controller's decisions in the metadata log. Start with {@code QuorumWatch}. */
@NullMarked
package dev.seedlog.sim.oracle.metadata;

import org.jspecify.annotations.NullMarked;
