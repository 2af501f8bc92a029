/**
 * Implements {@code dev.seedlog.env} for deterministic simulation testing. Provides virtual time, and a network, disks
 * and an object store with fault injection. A run depends only on the seed, the options and the programs. Start with
 * {@link dev.seedlog.simworld.SimWorld}.
 *
 * <p>The classes form the following layers, from top to bottom. No class depends on a higher layer.
 * <ol>
 *   <li>{@code SimWorld} holds the nodes, and {@code SimNetwork} injects network faults between them.
 *   <li>{@code SimNode} starts and kills processes. {@code SimShard} runs a program's event loop, whose iterations are
 *       called turns.
 *   <li>{@code ShardNetwork}, {@code ShardDisk}, {@code SimShardMessaging} and {@code ShardObjectStore} implement the
 *       environment that a program sees.
 *   <li>{@code TcpNetwork} holds the links, ports and connections of all hosts. {@code SimObjectStore} holds the stored
 *       objects.
 *   <li>{@code SimProcess} holds a process's state. {@code SimHost} holds a host's disk and clock.
 *   <li>{@code SimContext} provides virtual time, random number streams and the trace.
 * </ol>
 */
@NullMarked
package dev.seedlog.simworld;

import org.jspecify.annotations.NullMarked;
