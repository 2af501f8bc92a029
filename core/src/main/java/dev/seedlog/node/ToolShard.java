package dev.seedlog.node;

import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;

/**
 * A shard of an operator's tool, which has no connections and no messages.
 *
 * @param work runs at the start, and ends the shard then or in a later turn
 */
public record ToolShard(Runnable work) implements ShardProgram {

    @Override
    public void start() {
        work.run();
    }

    @Override
    public void onMail(int fromShard, ShardMessage message) {
        throw new IllegalStateException("a tool uses no messages");
    }

    @Override
    public void endTurn() {
        // Each step writes its own data.
    }

    @Override
    public void stop() {
        // The work is short, and ends by itself.
    }
}
