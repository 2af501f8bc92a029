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
import dev.seedlog.simworld.engine.SimOptions;
import java.util.List;
import java.util.function.LongUnaryOperator;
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
        private final int messageBytes;
        private final Timer timer;
        private Connection connection;

        private Sender(ShardEnv env, int messagesPerTurn, int messageBytes) {
            this.env = env;
            this.messagesPerTurn = messagesPerTurn;
            this.messageBytes = messageBytes;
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
                connection.trySend(new Outbound().add(new UnsafeBuffer(new byte[messageBytes]), 0, messageBytes));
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

    private static void run(SimOptions options, int messagesPerTurn, int messageBytes) {
        SimWorld world = new SimWorld(1, options);
        world.node(ADDRESS.host()).start(1, (env, control) -> new Sender(env, messagesPerTurn, messageBytes));
        new EventRate(world, new WorkloadPlan(List.of(), List.of()));
        world.runFor(20 * SECOND);
    }

    /**
     * Compacts a log of 10 segments ten times per second, with 50 events per segment, for ten seconds. The key map is
     * full during the given number of seconds from the start.
     */
    private static void compact(int secondsWithFullKeyMap, LongUnaryOperator checkpointOfPass) {
        SimWorld world = new SimWorld(1, SimOptions.calm());
        EventRate rate = new EventRate(world, new WorkloadPlan(List.of(), List.of()));
        world.node(ADDRESS.host()).start(1, (env, control) -> {
            for (int second = 0; second < secondsWithFullKeyMap; second++) {
                env.timers().create("map", () -> env.probes().hit("log.cleaner.map-full")).startIn(second * SECOND);
            }
            return new Sender(env, 0, 0);
        });
        for (long nanos = 0; nanos < 10 * SECOND; nanos += SECOND / 5_000) {
            long segment = nanos / (SECOND / 100);
            Runnable compact = () -> rate.onCompacted("log", checkpointOfPass.applyAsLong(segment / 10), segment % 10);
            world.in(nanos, nanos % (SECOND / 100) == 0 ? compact : () -> {});
        }
        world.runFor(11 * SECOND);
    }

    @Test
    void allowsRepeatedCompactionOnlyWhileTheKeyMapIsFull() {
        assertDoesNotThrow(() -> compact(10, pass -> pass));
        assertThrows(EventRate.Exceeded.class, () -> compact(4, pass -> pass));
    }

    @Test
    void rejectsRepeatedCompactionOfTheSameRange() {
        assertThrows(EventRate.Exceeded.class, () -> compact(10, pass -> Math.min(pass, 30)));
    }

    @Test
    void rejectsACleanerThatAlternatesOrRarelyAdvances() {
        assertThrows(EventRate.Exceeded.class, () -> compact(10, pass -> pass % 3));
        assertThrows(EventRate.Exceeded.class, () -> compact(10, pass -> pass / 20));
    }

    @Test
    void countsMessagesThatArriveWithOneEvent() {
        assertDoesNotThrow(() -> run(SimOptions.calm(), 20, 1));
        String what = assertThrows(EventRate.Exceeded.class, () -> run(SimOptions.calm(), 30, 1)).getMessage();
        assertTrue(what.startsWith("300 messages per second"), what);
    }

    /** Seed 170946929097 fetched a metadata log of 246 kB in 25,000 pieces. */
    @Test
    void countsMessagesButNotTheirPieces() {
        SimOptions chunked = SimOptions.calm().withLinkConditions(0, 1000);
        assertDoesNotThrow(() -> run(chunked, 1, 2_000));
        assertThrows(EventRate.Exceeded.class, () -> run(chunked, 30, 10));
    }
}
