package dev.seedlog.sim.storm;

/**
 * A scheduled fault for a real cluster.
 *
 * @param atNanos the time since the start of the workload
 * @param fault the kind
 * @param node the node
 * @param peer the party at the other end of the affected links, or -1 for all
 * @param lengthNanos the duration
 * @param amount the number of bytes after which a connection is cut, or a delay in milliseconds
 */
public record PlannedFault(long atNanos, StormFault fault, int node, int peer, long lengthNanos, int amount) {
}
