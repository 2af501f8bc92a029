package dev.seedlog.env;

import dev.seedlog.metric.MetricReport;

/**
 * The program of a shard. A real or simulated event loop calls it in turns, always on the same thread.
 *
 * <p>A turn is: network input, disk completions, messages, timers, {@link #endTurn()}, then the sends. Network and
 * shard messages are only sent after the writes of the turn have returned, and nothing is flushed inside a turn. So a
 * killed process leaves a prefix of its disk operations, and has sent nothing from the interrupted turn.
 */
public interface ShardProgram {

    /** Called in the first turn. */
    void start();

    /** A request or reply from another shard of this node. */
    void onMail(int fromShard, ShardMessage message);

    /** Ends the turn: writes its appended records and commits its decisions. */
    void endTurn();

    /** Writes the metrics of this shard. A monitoring system has asked for them; called between two turns. */
    default void report(MetricReport report) {
        // Programs without metrics report none.
    }

    /** Whether the node serves and has caught up. Only the first shard knows; called between two turns. */
    default boolean isReady() {
        return false;
    }

    /** Requests a clean shutdown. It may take many turns and ends with {@link NodeControl#stopped()}. */
    void stop();
}
