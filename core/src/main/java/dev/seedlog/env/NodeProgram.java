package dev.seedlog.env;

/** Creates the {@link ShardProgram} that runs on each of a node's shards (event loop threads). */
@FunctionalInterface
public interface NodeProgram {

    /** Called once for each shard, on its thread, before its first event loop iteration. */
    ShardProgram createShard(ShardEnv env, NodeControl control);
}
