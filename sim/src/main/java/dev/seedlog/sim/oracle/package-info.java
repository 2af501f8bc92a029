/** Observes the logs and metadata of the nodes in a run, and checks them. Begin with {@code ReplicaWatch}. */
@NullMarked
package dev.seedlog.sim.oracle;

import org.jspecify.annotations.NullMarked;
