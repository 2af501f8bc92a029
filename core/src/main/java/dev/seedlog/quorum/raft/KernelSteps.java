package dev.seedlog.quorum.raft;

import dev.seedlog.base.Invariant;
import dev.seedlog.env.Clock;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.raft.RaftEffect;
import dev.seedlog.raft.RaftInput;
import dev.seedlog.raft.RaftKernel;
import dev.seedlog.raft.RaftOutput;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents reentrant calls into the Raft kernel, the state machine that implements Raft without performing I/O. A step
 * passes one input to the kernel and executes the resulting effects, such as log appends and outgoing messages. Any
 * inputs that those effects produce are queued until the step is complete. Callbacks run between steps, so they can
 * safely append to the log.
 */
final class KernelSteps {
    private static final Logger LOG = LoggerFactory.getLogger(KernelSteps.class);

    private final int nodeId;
    private final Clock clock;
    private final Timer timer;
    private final ArrayDeque<RaftInput> inputs = new ArrayDeque<>();
    private final ArrayDeque<Runnable> callbacks = new ArrayDeque<>();
    private boolean isStepping;
    private boolean isCallingBack;

    /** @param onDeadline runs at the deadline that the last step has returned */
    KernelSteps(ShardEnv env, int nodeId, Clock clock, Runnable onDeadline) {
        this.nodeId = nodeId;
        this.clock = clock;
        this.timer = env.timers().create("raft", onDeadline);
    }

    /** Queues an input. Returns false if a step is in progress, in which case the running loop will process it. */
    boolean add(RaftInput input) {
        inputs.add(input);
        return !isStepping;
    }

    void requireIdle() {
        // Listeners are called between steps, so their appends are separate inputs.
        Invariant.check(!isStepping, "quorum-append-step", "append during a step of the kernel");
    }

    /** Passes the queued events to the kernel and executes its effects, as long as the replica runs. */
    void run(RaftKernel kernel, RaftEffects effects, BooleanSupplier isRunning) {
        assert !isStepping : "steps never nest";
        isStepping = true;
        try {
            while (!inputs.isEmpty() && isRunning.getAsBoolean()) {
                RaftInput input = inputs.poll();
                RaftOutput output = kernel.step(input, clock.nanoTime());
                if (LOG.isTraceEnabled()) {
                    LOG.trace("node {} at {}: {} -> {}", nodeId, clock.epochMillis(), input, output.effects());
                }
                for (RaftEffect effect : output.effects()) {
                    effects.carryOut(effect);
                }
                arm(output.nextDeadlineNanos());
            }
        } finally {
            isStepping = false;
        }
    }

    private void arm(long deadlineNanos) {
        if (deadlineNanos == RaftOutput.NO_DEADLINE) {
            timer.stop();
        } else {
            timer.startIn(deadlineNanos - clock.nanoTime());
        }
    }

    void stopTimer() {
        timer.stop();
    }

    void later(Runnable callback) {
        callbacks.add(callback);
    }

    /** Passes each queued callback to {@code runner}, unless a callback is running. */
    void runCallbacks(Consumer<Runnable> runner) {
        if (isCallingBack) {
            return;
        }
        assert !isStepping || callbacks.isEmpty() : "callbacks run between steps";
        isCallingBack = true;
        try {
            while (!callbacks.isEmpty()) {
                runner.accept(callbacks.poll());
            }
        } finally {
            isCallingBack = false;
        }
    }

    /** Drops the queued events and callbacks. */
    void clear() {
        inputs.clear();
        callbacks.clear();
    }
}
