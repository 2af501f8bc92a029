/**
 * Runs ordinary Java programs as processes of a simulated world. Begin with {@link dev.seedlog.simjvm.SimulatedJvm}.
 *
 * <p>A process is the program of one shard. Its threads are platform threads, of which one runs at a time: at the end
 * of each turn, the world's thread lends them a baton. They pass it on when they block, in an order that the seed
 * decides, and return it when none can run. Code takes no virtual time.
 */
@NullMarked
package dev.seedlog.simjvm;

import org.jspecify.annotations.NullMarked;
