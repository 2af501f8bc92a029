/** Checks that replicas and the object store keep every committed record. Start with {@code ReplicaWatch}. */
@NullMarked
package dev.seedlog.sim.oracle.replica;

import org.jspecify.annotations.NullMarked;
