/**
 * The simulation of {@code dev.seedlog.env}: virtual time, a network, disks and an object store with faults. A run only
 * depends on the seed, the options and the programs. Begin with {@link dev.seedlog.simworld.SimWorld}.
 *
 * <p>No class uses one of a level above its own:
 * <ol>
 * <li>{@code SimWorld} has the nodes, and {@code SimNetwork} the faults between them.
 * <li>{@code SimNode} starts and kills processes. {@code SimShard} runs a program in turns.
 * <li>{@code ShardNetwork}, {@code ShardDisk}, {@code ShardMail} and {@code ShardObjectStore} are the environment of a
 * program.
 * <li>{@code TcpNetwork} has the links, ports and connections of all machines, {@code SimObjectStore} their objects.
 * <li>{@code SimProcess} has the state of a process, {@code SimMachine} a disk and a clock.
 * <li>{@code SimContext} has virtual time, random streams and the trace.
 * </ol>
 */
@NullMarked
package dev.seedlog.simworld;

import org.jspecify.annotations.NullMarked;
