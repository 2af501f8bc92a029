/**
 * Runs ordinary Java programs as processes in a deterministic simulation. Start with
 * {@link dev.seedlog.simjvm.SimulatedJvm}.
 *
 * <p>Each process runs on one simulated shard (event loop). The process's threads are platform threads, but a
 * cooperative scheduler runs only one thread at a time. At the end of each event loop iteration (turn), the driver
 * thread, which runs the simulation, hands control to a runnable thread. When that thread blocks, control passes to
 * another thread, in an order determined by the seed. Control returns to the driver when no thread is runnable.
 * Executing code consumes no virtual time.
 */
@NullMarked
package dev.seedlog.simjvm;

import org.jspecify.annotations.NullMarked;
