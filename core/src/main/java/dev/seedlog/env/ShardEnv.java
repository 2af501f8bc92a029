package dev.seedlog.env;

/**
 * The only way for a shard (an event loop thread) to access the outside world, and the basis of deterministic
 * simulation testing. Classes in {@code core} take this record, or the parts that they need, and never call the
 * operating system directly. They therefore cannot tell a real node from a simulated node.
 *
 * <p>No operation blocks on the network or on a flush. Results arrive as callbacks on the shard's own thread, in a
 * later {@linkplain ShardProgram event loop iteration}. A shard's callbacks never run concurrently, so the shard's
 * state needs no locks.
 *
 * <p>Invariant: given the same results from these interfaces, the code makes the same calls to them. The simulator
 * relies on this determinism to replay a run.
 *
 * @param clock the node's clocks
 * @param timers the shard's timers
 * @param random the shard's randomness
 * @param network the shard's connections
 * @param disk the node's files
 * @param shards the other shards
 * @param faults lets the simulator trigger rare code paths
 * @param probes lets the simulator count rare code paths
 */
public record ShardEnv(Clock clock, Timers timers, RandomSource random, Network network, Disk disk, Shards shards,
        Faults faults, Probes probes) {
}
