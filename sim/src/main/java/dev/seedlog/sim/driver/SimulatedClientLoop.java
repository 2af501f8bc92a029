package dev.seedlog.sim.driver;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A client event loop that runs on the simulated host {@code client}. The loop uses no timer, so it adds no simulation
 * cost while idle.
 */
final class SimulatedClientLoop implements ClientLoop {

    private static final long TIMEOUT_NANOS = Nanos.ofSeconds(60);

    private final SimWorld world;
    private final SimNode machine;
    private final Queue<Consumer<ShardEnv>> tasks = new ArrayDeque<>();

    SimulatedClientLoop(SimulatedCluster cluster) {
        this.world = cluster.world();
        this.machine = cluster.startClient("client", Program::new);
    }

    SimNode machine() {
        return machine;
    }

    @Override
    public void execute(Consumer<ShardEnv> task) {
        tasks.add(task);
        machine.wake();
    }

    @Override
    public void awaitUntil(String what, BooleanSupplier condition) {
        if (!world.runUntil(condition, TIMEOUT_NANOS)) {
            throw new AssertionError("timed out after a minute of virtual time waiting for: " + what);
        }
    }

    /** Runs the waiting tasks at the end of each event loop iteration. */
    private final class Program implements ShardProgram {
        private final ShardEnv env;
        private final NodeControl control;

        private Program(ShardEnv env, NodeControl control) {
            this.env = env;
            this.control = control;
        }

        @Override
        public void start() {
        }

        @Override
        public void onMail(int fromShard, ShardMessage message) {
        }

        @Override
        public void endTurn() {
            while (!tasks.isEmpty()) {
                tasks.remove().accept(env);
            }
        }

        @Override
        public void stop() {
            control.stopped();
        }
    }
}
