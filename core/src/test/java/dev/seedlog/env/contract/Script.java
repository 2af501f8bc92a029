package dev.seedlog.env.contract;

import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/** A program that runs the code of a test. It polls with a timer, because all worlds have timers. */
public final class Script implements ShardProgram {

    private static final long INTERVAL_NANOS = 200_000;

    private final ShardEnv env;
    private final NodeControl control;
    private final Timer timer;
    private final List<Consumer<ShardEnv>> orders = new ArrayList<>();
    private ObjIntConsumer<ShardMessage> mailHandler = (message, from) -> {};
    private long turn;

    /** A program for one shard. */
    public Script(ShardEnv env, NodeControl control) {
        this.env = env;
        this.control = control;
        this.timer = env.timers().create("orders", this::obey);
    }

    /** Runs code in a later turn. Thread-safe. */
    public void submit(Consumer<ShardEnv> order) {
        synchronized (orders) {
            orders.add(order);
        }
    }

    /** Sets the handler of messages from other shards. Must be called on the shard. */
    public void onMailDo(ObjIntConsumer<ShardMessage> handler) {
        mailHandler = handler;
    }

    /** The number of completed turns. Must be called on the shard. */
    public long turn() {
        return turn;
    }

    /** Controls the process. */
    public NodeControl control() {
        return control;
    }

    @Override
    public void start() {
        timer.startIn(0);
    }

    @Override
    public void onMail(int fromShard, ShardMessage message) {
        mailHandler.accept(message, fromShard);
    }

    @Override
    public void endTurn() {
        turn++;
    }

    @Override
    public void stop() {
        timer.stop();
        control.stopped();
    }

    /**
     * Runs the code that was submitted before this turn. Code that is submitted after its result is seen runs in a
     * later turn.
     */
    private void obey() {
        List<Consumer<ShardEnv>> ordered;
        synchronized (orders) {
            ordered = List.copyOf(orders);
            orders.clear();
        }
        ordered.forEach(order -> order.accept(env));
        timer.startIn(INTERVAL_NANOS);
    }
}
