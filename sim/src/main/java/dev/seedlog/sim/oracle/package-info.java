/**
 * The test oracle, which inspects the nodes' logs and metadata during a simulated run and reports violated guarantees.
 * Start with {@code ReplicaWatch}.
 */
@NullMarked
package dev.seedlog.sim.oracle;

import org.jspecify.annotations.NullMarked;
