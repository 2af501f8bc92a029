/**
 * Clients that change the cluster: reassignments, elections, features and voters. Start with {@code ClusterProgram}.
 */
@NullMarked
package dev.seedlog.sim.workload.operator;

import org.jspecify.annotations.NullMarked;
