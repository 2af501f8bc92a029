/**
 * Injects faults into a real cluster of local processes: signals, a full disk, and proxies that delay, block and reset
 * connections.
 *
 * <p>Clients and other nodes reach every node port through a proxy. The proxy identifies the sender by the first
 * request, so it can create a network partition between two specific nodes. After the faults, the cluster must recover
 * in bounded time.
 */
@NullMarked
package dev.seedlog.sim.storm;

import org.jspecify.annotations.NullMarked;
