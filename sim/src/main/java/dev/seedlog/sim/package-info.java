/**
 * Runs whole clusters in the simulated world. {@code run.SeedRun} runs a plan to its verdict: {@code draw}
 * has plans and draws them, {@code cluster} has the nodes, {@code workload} the clients, {@code fault} injects faults
 * into both, {@code oracle} checks the run, {@code report} explains it. {@code replay} saves and shrinks plans.
 * {@code page} draws a run as a web page.
 *
 * <p>Each package uses only those to its left: {@code workload, draw, report, cluster, fault, oracle}, then {@code
 * dev.seedlog.sim.driver}, then {@code run, replay, page}.
 *
 * <p>{@code driver.SimulatedCluster} is the one driver: seeds, properties, scenarios and tests run on it, with the
 * same oracle, timeline and verdict. {@code scenario} adds the verbs of stories to it.
 */
@NullMarked
package dev.seedlog.sim;

import org.jspecify.annotations.NullMarked;
