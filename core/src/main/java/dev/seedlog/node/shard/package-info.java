/**
 * The components that a broker runs on every shard, and the control messages between the control loop and the worker
 * shards. Start with {@code DataPlane} and {@code WorkerShard}.
 */
@NullMarked
package dev.seedlog.node.shard;

import org.jspecify.annotations.NullMarked;
