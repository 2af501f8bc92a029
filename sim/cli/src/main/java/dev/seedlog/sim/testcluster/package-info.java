/**
 * Implements {@code seedlog test-cluster}: real brokers in one process, which a test in any language controls over
 * HTTP. Start with {@code ControlledCluster} and {@code Route}.
 */
@NullMarked
package dev.seedlog.sim.testcluster;

import org.jspecify.annotations.NullMarked;
