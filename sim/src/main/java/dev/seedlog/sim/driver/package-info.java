/**
 * Clusters for tests. Start with {@link dev.seedlog.sim.driver.ClusterDriver}: it starts a cluster that speaks the
 * Kafka protocol, and {@link dev.seedlog.sim.driver.ClusterNode} kills, pauses and isolates its nodes.
 *
 * <p>A {@link dev.seedlog.sim.driver.SimulatedCluster} runs in virtual time while an oracle checks its guarantees. A
 * {@link dev.seedlog.sim.driver.RealCluster} uses real sockets and files, so Apache Kafka clients can connect to it.
 * A {@link dev.seedlog.sim.driver.ProcessCluster} runs each node as a separate Seedlog or Apache Kafka process.
 *
 * <p>The package depends on no test framework. A failed expectation is an {@link java.lang.AssertionError}.
 */
@NullMarked
package dev.seedlog.sim.driver;

import org.jspecify.annotations.NullMarked;
