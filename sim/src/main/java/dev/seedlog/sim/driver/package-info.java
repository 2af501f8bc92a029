/**
 * Clusters for tests. Begin with {@link dev.seedlog.sim.driver.ClusterDriver}: it starts a cluster that speaks the
 * Kafka protocol, and {@link dev.seedlog.sim.driver.ClusterNode} kills, pauses and isolates its nodes.
 *
 * <p>A {@link dev.seedlog.sim.driver.SimulatedCluster} runs in virtual time under an oracle. A {@link
 * dev.seedlog.sim.driver.RealCluster} runs on sockets and files, for Kafka's own clients.
 *
 * <p>The package depends on no test framework. A failed expectation is an {@link java.lang.AssertionError}.
 */
@NullMarked
package dev.seedlog.sim.driver;

import org.jspecify.annotations.NullMarked;
