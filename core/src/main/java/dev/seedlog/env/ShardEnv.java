package dev.seedlog.env;

/**
 * The environment of a shard.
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
