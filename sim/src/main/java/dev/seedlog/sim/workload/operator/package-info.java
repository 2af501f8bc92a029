/**
 * Clients that change the cluster: reassignments, elections, features and voters. Begin with {@code ClusterProgram}.
 */
@NullMarked
package dev.seedlog.sim.workload.operator;

import org.jspecify.annotations.NullMarked;
