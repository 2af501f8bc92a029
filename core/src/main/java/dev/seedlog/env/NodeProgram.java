package dev.seedlog.env;

/** Creates the program of each shard. */
@FunctionalInterface
public interface NodeProgram {

    /** Called once for each shard, on its thread, before its first event loop iteration. */
    ShardProgram createShard(ShardEnv env, NodeControl control);
}
