package dev.seedlog.env;

/**
 * All that the code of a shard can reach outside of itself. A class in {@code core} takes this record, or the parts
 * that it needs, and never calls the operating system. So it cannot tell a real node from a simulated one.
 *
 * <p>No operation waits for the network or for a flush. Its result comes as a callback on the shard's own thread, in a
 * later {@linkplain ShardProgram turn}. The callbacks of a shard never overlap, so its state needs no lock.
 *
 * <p>Invariant: equal results of these interfaces lead to equal calls of them. The simulator relies on that to repeat a
 * run.
 *
 * @param clock the node's clocks
 * @param timers the shard's timers
 * @param random the shard's randomness
 * @param network the shard's connections
 * @param disk the node's files
 * @param shards the other shards
 * @param faults rare paths that the simulator forces
 * @param probes rare paths that the simulator counts
 */
public record ShardEnv(Clock clock, Timers timers, RandomSource random, Network network, Disk disk, Shards shards,
        Faults faults, Probes probes) {
}
