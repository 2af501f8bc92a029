package dev.seedlog.sim.driver;

import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Timer;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A client event loop that runs on a dedicated thread. The loop polls for tasks on a timer, because the test thread
 * cannot wake it up.
 */
final class RealClientLoop implements ClientLoop {

    private static final long POLL_NANOS = Duration.ofMillis(1).toNanos();

    private final Queue<Consumer<ShardEnv>> tasks = new ConcurrentLinkedQueue<>();
    private final AbstractCluster<?> cluster;
    private final Runnable end;

    RealClientLoop(AbstractCluster<?> cluster) {
        this.cluster = cluster;
        this.end = cluster.runClient(Program::new);
    }

    @Override
    public void execute(Consumer<ShardEnv> task) {
        tasks.add(task);
    }

    @Override
    public void awaitUntil(String what, BooleanSupplier condition) {
        cluster.awaitUntil(what, condition);
    }

    /** Ends the thread and closes all connections. */
    void close() {
        end.run();
    }

    /** Runs the waiting tasks periodically. */
    private final class Program implements ShardProgram {
        private final ShardEnv env;
        private final NodeControl control;
        private final Timer poll;

        private Program(ShardEnv env, NodeControl control) {
            this.env = env;
            this.control = control;
            this.poll = env.timers().create("tasks", this::runTasks);
        }

        @Override
        public void start() {
            runTasks();
        }

        private void runTasks() {
            while (!tasks.isEmpty()) {
                tasks.remove().accept(env);
            }
            poll.startIn(POLL_NANOS);
        }

        @Override
        public void onMail(int fromShard, ShardMessage message) {
        }

        @Override
        public void endTurn() {
        }

        @Override
        public void stop() {
            poll.stop();
            control.stopped();
        }
    }
}
