package dev.seedlog.sim.oracle;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Outbound;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.Connection;
import dev.seedlog.env.ConnectionHandler;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Timer;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import dev.seedlog.simworld.SimWorld;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class EventRateTest {

    private static final long SECOND = 1_000_000_000;
    private static final HostPort ADDRESS = new HostPort("node", 4000);

    /** Connects to itself, and sends messages ten times a second. */
    private static final class Sender implements ShardProgram, ConnectionHandler {
        private final ShardEnv env;
        private final int messagesPerTurn;
        private final Timer timer;
        private Connection connection;

        private Sender(ShardEnv env, int messagesPerTurn) {
            this.env = env;
            this.messagesPerTurn = messagesPerTurn;
            this.timer = env.timers().create("send", this::send);
        }

        @Override
        public void start() {
            env.network().listen(ADDRESS, accepted -> this);
            connection = env.network().connect(ADDRESS, this);
            timer.startIn(0);
        }

        private void send() {
            for (int i = 0; i < messagesPerTurn; i++) {
                connection.trySend(new Outbound().add(new UnsafeBuffer(new byte[1]), 0, 1));
            }
            timer.startIn(SECOND / 10);
        }

        @Override
        public void onBytes(DirectBuffer buffer, int offset, int length) {
            // No response.
        }

        @Override
        public void onClosed(CloseReason why) {
            throw new IllegalStateException("closed: " + why);
        }

        @Override
        public void onMail(int fromShard, ShardMessage message) {
            throw new IllegalStateException("there is only one shard");
        }

        @Override
        public void endTurn() {
            // Nothing to write.
        }

        @Override
        public void stop() {
            timer.stop();
        }
    }

    private static void run(int messagesPerTurn) {
        SimWorld world = new SimWorld(1);
        world.node(ADDRESS.host()).start(1, (env, control) -> new Sender(env, messagesPerTurn));
        new EventRate(world, new WorkloadPlan(List.of(), List.of(), List.of(), List.of(), List.of()));
        world.runFor(20 * SECOND);
    }

    @Test
    void countsMessagesThatArriveWithOneEvent() {
        assertDoesNotThrow(() -> run(20));
        String what = assertThrows(EventRate.Exceeded.class, () -> run(30)).getMessage();
        assertTrue(what.startsWith("300 messages a second"), what);
    }
}
