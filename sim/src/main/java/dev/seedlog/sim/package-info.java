/**
 * Deterministic simulation testing of complete clusters. A plan describes the nodes, settings, workload and faults of a
 * run, and {@code run.SeedRun} executes the plan and returns a verdict. The main packages are:
 * <ul>
 * <li>{@code plan} defines plans and generates them from seeds.
 * <li>{@code cluster} contains the nodes, and {@code workload} contains the clients.
 * <li>{@code fault} injects faults into nodes and clients.
 * <li>{@code oracle} checks the run, and {@code report} explains failures.
 * <li>{@code replay} saves and shrinks plans.
 * <li>{@code page} renders a run in the timeline viewer, which is a web page.
 * </ul>
 *
 * <p>A package may depend only on the packages before it in this list:
 * {@code workload, plan, report, cluster, fault, oracle}, then {@code dev.seedlog.sim.driver}, then
 * {@code run, replay, page}.
 *
 * <p>Random seeds, property tests, scenarios and other tests all run on {@code driver.SimulatedCluster}, so they share
 * the same oracle, timeline and verdict. The {@code scenario} package adds an API for step-by-step tests.
 */
@NullMarked
package dev.seedlog.sim;

import org.jspecify.annotations.NullMarked;
