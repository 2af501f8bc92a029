/**
 * TCP connections, with and without TLS. {@link dev.seedlog.real.network.RealNetwork} creates the listeners and
 * connections of a shard, and {@link dev.seedlog.real.network.ShardSockets} drives them in each event loop iteration
 * (turn). Output waits in a send queue until the end of the turn.
 */
@NullMarked
package dev.seedlog.real.network;

import org.jspecify.annotations.NullMarked;
