package dev.seedlog.real;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.LogLevels;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.Shards;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.real.base.Parking;
import dev.seedlog.real.disk.DiskQueues;
import dev.seedlog.real.disk.OpenFiles;
import dev.seedlog.real.network.NetworkServices;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node in this process, with one thread per shard (event loop).
 *
 * <p>The node terminates when all shards have stopped after {@link #stop()}, when any shard fails
 * ({@link NodeControl#fatal} or an exception), or after {@link #abandon()}. All threads then exit, and all sockets and
 * files are closed. The listener is notified, except after {@link #abandon()}.
 */
public final class RealNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RealNode.class);
    private static final int EXIT_STATUS_FAILED = 5;
    /** The time to wait for the other shards before a failure is reported. */
    private static final long FATAL_WAIT_MS = 3_000;
    private static final long STOP_WAIT_MS = 10_000;
    private static final long CLOSE_WAIT_MS = 30_000;
    private static final long PAUSE_CHECK_MS = 10;

    private final RealNodeOptions options;
    private final NodeListener listener;
    private final NodeServices services;
    private final ShardLoop[] loops;
    private final Thread[] threads;
    private final CountDownLatch running;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicReference<Failure> failure = new AtomicReference<>();
    private final AtomicBoolean finishing = new AtomicBoolean();
    private final AtomicReference<NodePause> pause = new AtomicReference<>();
    private volatile boolean abandoned;

    private RealNode(RealNodeOptions options, int loopCount, NodeListener listener) throws IOException {
        this.options = options;
        this.listener = listener;
        this.services = new NodeServices(new DiskQueues(options.name(), options.flushThreads()), new OpenFiles(),
                new NetworkServices(options.name(), options.fileAccess()));
        this.loops = new ShardLoop[loopCount];
        this.threads = new Thread[loopCount];
        this.running = new CountDownLatch(loopCount);
        Selector[] selectors = new Selector[loopCount];
        Parking[] parkings = new Parking[loopCount];
        for (int i = 0; i < loops.length; i++) {
            selectors[i] = Selector.open();
            parkings[i] = new Parking(selectors[i]);
        }
        OneToOneConcurrentArrayQueue<Object>[][] mailboxes =
                RealShards.mailboxes(loopCount, options.mailboxSlots());
        AtomicLongArray totals = new AtomicLongArray(NodeTotal.values().length);
        for (int i = 0; i < loops.length; i++) {
            RealShards shards = new RealShards(i, options.shards(), other -> loops[other].activity(),
                    options.mailboxSlots(), mailboxes, parkings, totals);
            loops[i] = new ShardLoop(selectors[i], parkings[i], shards, options, services);
        }
    }

    /**
     * Starts a node. Errors of the program are reported to the listener.
     *
     * @throws UncheckedIOException if no file descriptors are left
     */
    public static RealNode start(RealNodeOptions options, NodeProgram program, NodeListener listener) {
        try {
            RealNode node = new RealNode(options, options.shards() + (program.hasControlLoop() ? 1 : 0), listener);
            node.startThreads(program, new SystemRandom());
            return node;
        } catch (IOException e) {
            throw new UncheckedIOException("failed to start " + options.name(), e);
        }
    }

    private void startThreads(NodeProgram program, RandomSource random) {
        for (int i = 0; i < threads.length; i++) {
            int shard = i;
            RandomSource own = random.fork("shard-" + shard);
            threads[i] = new Thread(() -> runShard(shard, program, own),
                    options.name() + (shard < options.shards() ? "-shard-" + shard : "-control"));
        }
        for (Thread thread : threads) {
            thread.start();
        }
    }

    private void runShard(int shard, NodeProgram program, RandomSource random) {
        try {
            loops[shard].run(program, random, new Control(loops[shard]));
        } catch (Throwable e) {
            // After an exception, the state of the shard may be inconsistent, so the node stops.
            LOG.error("Shard {} of {} failed", shard, options.name(), e);
            fail(EXIT_STATUS_FAILED, "shard " + shard + " of " + options.name() + " failed: " + e);
        }
        running.countDown();
        Failure mine = failure.get();
        if (mine != null && mine.thread == Thread.currentThread()) {
            awaitOthers();
            finish();
        } else if (running.getCount() == 0) {
            finish();
        }
    }

    private void awaitOthers() {
        try {
            running.await(FATAL_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reports the first failure only. */
    private void fail(int exitStatus, String why) {
        if (failure.compareAndSet(null, new Failure(exitStatus, why, Thread.currentThread()))) {
            abandonLoops();
        }
    }

    private void finish() {
        if (!finishing.compareAndSet(false, true)) {
            return;
        }
        try {
            Failure why = failure.get();
            services.stop(why == null ? STOP_WAIT_MS : FATAL_WAIT_MS);
            if (why != null) {
                listener.fatal(why.exitStatus, why.message);
            } else if (!abandoned) {
                listener.stopped();
            }
        } finally {
            ended.countDown();
        }
    }

    /**
     * Collects the metrics of all shards. Call from any thread outside the event loops. A stalled shard contributes its
     * previous metrics, because counters would appear to decrease without them.
     *
     * @param timeoutMs the longest time to wait, as a shard may be in a long turn
     * @return null if a shard does not respond in time
     */
    public @Nullable MetricReport report(long timeoutMs) {
        List<CompletableFuture<MetricReport>> responses = new ArrayList<>();
        for (ShardLoop loop : loops) {
            responses.add(loop.report());
        }
        MetricReport all = new MetricReport();
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        long stalledNanos = Math.min(deadlineNanos, System.nanoTime() + 2 * ShardLoop.STALLED_NANOS);
        for (int i = 0; i < loops.length; i++) {
            CompletableFuture<MetricReport> response = responses.get(i);
            if (!response.isDone() && await(response, stalledNanos) == null && loops[i].isStalled()) {
                response = loops[i].report();
            }
            MetricReport report = await(response, deadlineNanos);
            if (report != null) {
                all.addAll(report);
            } else if (!response.isCompletedExceptionally()) {
                return null;
            }
        }
        services.network().tls().report(all);
        all.limitGroupMetrics(Runtime.getRuntime().maxMemory());
        return all;
    }

    /**
     * The reason why the node does not serve or has not caught up, or empty if it is ready; from any other thread.
     *
     * @param timeoutMs the longest time to wait for the control loop
     */
    public Optional<String> whyNotReady(long timeoutMs) {
        ShardLoop controlLoop = loops[loops.length > options.shards() ? options.shards() : 0];
        return Objects.requireNonNullElse(
                await(controlLoop.whyNotReady(), System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs)),
                Optional.of("the control loop did not respond within " + timeoutMs + " ms"));
    }

    /** The response of a shard; null if it does not arrive in time. */
    private <T> @Nullable T await(CompletableFuture<T> response, long deadlineNanos) {
        try {
            return response.get(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            LOG.debug("A shard of {} did not report in time", options.name());
        } catch (ExecutionException e) {
            LOG.error("A shard of {} failed to report", options.name(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return null;
    }

    /**
     * Whether no event loop is stuck in a turn that exceeds this duration. A wait for a disk does not count, because a
     * restart would not help. Thread-safe.
     */
    public boolean isAlive(long longestTurnMs) {
        for (ShardLoop loop : loops) {
            Shards.Activity activity = loop.activity();
            if (activity != null && activity.file() == null
                    && loop.turnNanos() > TimeUnit.MILLISECONDS.toNanos(longestTurnMs)) {
                return false;
            }
        }
        return true;
    }

    /** Runs a task in the first shard's next turn. If the task throws, the node crashes. Thread-safe. */
    public void execute(Runnable task) {
        loops[0].execute(task);
    }

    /** Requests a clean shutdown of every shard, without waiting; from any thread. */
    public void stop() {
        for (ShardLoop loop : loops) {
            loop.stop();
        }
    }

    /**
     * Freezes the node until {@link #resume}, as SIGSTOP would: its sockets stay open and its clock runs on. Returns
     * when each shard has ended its current turn, or when the node is ending.
     */
    public void pause() throws InterruptedException {
        NodePause begun = new NodePause(loops.length);
        if (!pause.compareAndSet(null, begun)) {
            return;
        }
        for (ShardLoop loop : loops) {
            loop.pause(begun);
        }
        while (!begun.awaitHeld(PAUSE_CHECK_MS)) {
            if (running.getCount() < loops.length) {
                resume();
                return;
            }
        }
    }

    /** Whether the node is between {@link #pause} and {@link #resume}. */
    public boolean isPaused() {
        return pause.get() != null;
    }

    /** Ends a pause, if there is one. */
    public void resume() {
        NodePause current = pause.getAndSet(null);
        if (current != null) {
            current.end();
        }
    }

    /** Whether the node has ended and its listener was notified. */
    public boolean hasEnded() {
        return ended.getCount() == 0;
    }

    /**
     * Stops the node as if it were killed. Each shard exits after its current turn, and neither the program nor the
     * listener is notified.
     */
    public void abandon() {
        abandoned = true;
        abandonLoops();
    }

    private void abandonLoops() {
        for (ShardLoop loop : loops) {
            loop.abandon();
        }
        resume();
    }

    /**
     * Waits until the node has ended and its listener was notified.
     *
     * @return false after the timeout
     */
    public boolean awaitEnd(long timeoutMs) throws InterruptedException {
        return ended.await(timeoutMs, TimeUnit.MILLISECONDS);
    }

    /** Abandons the node if it is running, and waits for its end. */
    @Override
    public void close() {
        abandon();
        try {
            if (!awaitEnd(CLOSE_WAIT_MS)) {
                LOG.warn("{} failed to stop", options.name());
            }
            for (Thread thread : threads) {
                thread.join(CLOSE_WAIT_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A fatal error, and the shard thread that reports it. */
    private record Failure(int exitStatus, String message, Thread thread) {
    }

    /** Handles the lifecycle calls made by the program running on one shard. */
    private final class Control implements NodeControl {
        private final ShardLoop loop;

        private Control(ShardLoop loop) {
            this.loop = loop;
        }

        @Override
        public LogLevels logLevels() {
            // A program that embeds a node has its own logging, whose levels the node cannot change.
            return ServiceLoader.load(LogLevels.class).findFirst().orElse(LogLevels.NONE);
        }

        @Override
        public void ready(HostPort bootstrap) {
            listener.ready(bootstrap);
        }

        @Override
        public void stopped() {
            loop.programStopped();
        }

        @Override
        public void fatal(int exitStatus, String why) {
            fail(exitStatus, why);
            // The output of this turn is still sent.
            loop.programStopped();
        }
    }
}
