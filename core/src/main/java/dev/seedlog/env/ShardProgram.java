package dev.seedlog.env;

import dev.seedlog.metric.MetricReport;
import java.util.Optional;

/**
 * The code that runs on a shard. A real or simulated event loop drives it, always from the same thread.
 *
 * <p>One event loop iteration is called a <i>turn</i>. A turn processes network input, disk completions, messages from
 * other shards and timers, then calls {@link #endTurn()}, and finally sends the queued output. Network and shard
 * messages are sent only after the turn's disk writes have returned, and no flush runs inside a turn. A killed process
 * therefore leaves behind a prefix of its disk operations, and has sent nothing from the interrupted turn.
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

    /**
     * The reason why the node does not serve or has not caught up; empty if the node is ready. Only the control loop
     * knows; called between two turns.
     */
    default Optional<String> whyNotReady() {
        return Optional.of("the program has no readiness check");
    }

    /** Requests a clean shutdown. It may take many turns and ends with {@link NodeControl#stopped()}. */
    void stop();
}
