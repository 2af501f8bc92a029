package dev.seedlog.env;

/** Creates the {@link ShardProgram} that runs on each of a node's shards (event loop threads). */
@FunctionalInterface
public interface NodeProgram {

    /** Called once for each shard, on its thread, before its first event loop iteration. */
    ShardProgram createShard(ShardEnv env, NodeControl control);

    /** Whether the node needs a {@linkplain Shards#controlLoop control loop}, which is created like another shard. */
    default boolean hasControlLoop() {
        return false;
    }

    /** Returns a program with the same event loops as this program, whose code the given wrapper creates. */
    default NodeProgram wrappedBy(NodeProgram wrapper) {
        return new NodeProgram() {
            @Override
            public ShardProgram createShard(ShardEnv env, NodeControl control) {
                return wrapper.createShard(env, control);
            }

            @Override
            public boolean hasControlLoop() {
                return NodeProgram.this.hasControlLoop();
            }
        };
    }
}
