package dev.seedlog.node.tool;

import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;

/**
 * Runs a command-line tool as a shard that uses neither network connections nor messages from other shards.
 *
 * @param work runs at startup, and must stop the shard either immediately or asynchronously
 */
public record ToolShard(Runnable work) implements ShardProgram {

    @Override
    public void start() {
        work.run();
    }

    @Override
    public void onMail(int fromShard, ShardMessage message) {
        throw new IllegalStateException("offline tools do not use shard messages");
    }

    @Override
    public void endTurn() {
        // Nothing to do: tools do not queue writes for the end of the event loop iteration.
    }

    @Override
    public void stop() {
        // Ignore the stop request: the tool finishes quickly on its own.
    }
}
