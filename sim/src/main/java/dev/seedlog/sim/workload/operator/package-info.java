/**
 * Clients that change the cluster: reassignments, elections, features and voters. Begin with {@code ClusterProgram}.
 */
package dev.seedlog.sim.workload.operator;
