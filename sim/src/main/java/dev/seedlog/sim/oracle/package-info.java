/** Observes the logs and metadata of the nodes in a run, and checks them. Begin with {@code ReplicaWatch}. */
package dev.seedlog.sim.oracle;
