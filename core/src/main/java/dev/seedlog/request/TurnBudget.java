package dev.seedlog.request;

import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.machine.ScanBudget;
import dev.seedlog.metric.BudgetMetrics;
import dev.seedlog.metric.MetricReport;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Limits the work that requests do in one iteration (a "turn") of a shard's event loop, so that an expensive request
 * cannot delay the others for long. Work is measured in {@code RecordWork} units, and a <i>slice</i> is
 * {@code seedlog.event.loop.max.work} units.
 *
 * <p>A request step, such as validating one batch, is attempted immediately unless the iteration has already used up
 * its slice. If the attempt needs more than one slice, it is abandoned. The step then restarts and runs incrementally,
 * at most one slice per iteration. Only one step runs incrementally at a time, because it holds its compression codecs
 * between iterations. Waiting tasks are scheduled round-robin, one step at a time.
 *
 * <p>The coordinators' background scans share one additional slice per iteration ({@link #forScans}), so that requests
 * and scans cannot starve each other.
 */
public final class TurnBudget {
    /** Work takes no time in the simulator. This delay lets other events happen while tasks wait. */
    private static final long SLOW_TURN_NANOS = 2_000_000;

    private final long sliceWork;
    private final Faults faults;
    private final Timer next;
    private final Probes probes;
    private final ArrayDeque<Task> attempts = new ArrayDeque<>();
    private final ArrayDeque<Task> sliced = new ArrayDeque<>();
    private final Scans scans = new Scans();
    private long spentWork;
    private long deferrals;
    private boolean wasSliceLast;

    /** What a task needs next. */
    public enum Progress {
        /** The task has finished. */
        COMPLETE,
        /** The task is ready to attempt its next step. */
        NEXT_STEP,
        /** The task needs another slice for its current step. */
        NEXT_SLICE
    }

    /** Request processing that continues in later event loop iterations. */
    public interface Task {
        /** Attempts the next step with the shard's codecs. */
        Progress attempt();

        /** Does a slice of the current step with {@code Codecs.second()}. */
        Progress slice();

        /** Releases the current step's memory, because the client has disconnected. */
        default void cancel() {
        }
    }

    public TurnBudget(long sliceWork, Timers timers, Faults faults, Probes probes) {
        this.faults = faults;
        this.sliceWork = sliceWork;
        this.next = timers.create("deferred work", this::runDeferred);
        this.probes = probes;
    }

    /** The maximum number of work units for one attempt or slice. */
    public long sliceWork() {
        return sliceWork;
    }

    /** Whether additional steps must wait for a later iteration. */
    public boolean isSpent() {
        return spentWork >= sliceWork;
    }

    /** Charges work to the current iteration. */
    public void spend(long work) {
        spentWork += work;
    }

    /** The budget for scans of stored state. */
    public ScanBudget forScans() {
        return scans;
    }

    /** Counts the work of scans in the current iteration. */
    private final class Scans implements ScanBudget {
        private long scanWork;

        @Override
        public boolean isSpent() {
            return scanWork >= sliceWork;
        }

        @Override
        public void spend(long work) {
            scanWork += work;
        }

        @Override
        public long pauseNanos() {
            probes.hit("turn.scan-paused");
            deferrals++;
            return nextTurnDelayNanos();
        }
    }

    /** Continues a task in later iterations, unless it is complete. */
    public void defer(Task task, Progress progress) {
        if (progress != Progress.COMPLETE) {
            (progress == Progress.NEXT_STEP ? attempts : sliced).add(task);
            deferrals++;
            runInNextTurn();
        }
    }

    /** Like {@link #defer}, for a task that ends if the client of its request disconnects. */
    public void deferRequest(RequestContext request, Task task, Progress progress) {
        if (progress != Progress.COMPLETE) {
            RequestTask cancellable = new RequestTask(task);
            request.whenAbandoned(cancellable::cancel);
            defer(cancellable, progress);
        }
    }

    /** Wraps a queued task, so that its request can be released on disconnection without searching the queue. */
    private static final class RequestTask implements Task {
        private @Nullable Task task;

        private RequestTask(Task task) {
            this.task = task;
        }

        @Override
        public Progress attempt() {
            return task == null ? Progress.COMPLETE : task.attempt();
        }

        @Override
        public Progress slice() {
            return task == null ? Progress.COMPLETE : task.slice();
        }

        @Override
        public void cancel() {
            if (task != null) {
                task.cancel();
                task = null;
            }
        }
    }

    /** Runs deferred tasks with a separate work budget, so that new requests cannot starve them. */
    private void runDeferred() {
        spentWork = 0;
        while (sliced.peek() instanceof RequestTask first && first.task == null) {
            sliced.remove();
        }
        wasSliceLast = !sliced.isEmpty() && (attempts.isEmpty() || !wasSliceLast);
        if (wasSliceLast) {
            probes.hit("turn.slice");
            Progress progress = sliced.peek().slice();
            if (progress != Progress.NEXT_SLICE) {
                defer(sliced.poll(), progress);
            }
        }
        while (!wasSliceLast && !attempts.isEmpty() && !isSpent()) {
            probes.hit("turn.deferred");
            Task task = attempts.poll();
            defer(task, task.attempt());
        }
        if (!attempts.isEmpty() || !sliced.isEmpty()) {
            runInNextTurn();
        }
    }

    private void runInNextTurn() {
        if (!next.armed()) {
            next.startIn(nextTurnDelayNanos());
        }
    }

    private long nextTurnDelayNanos() {
        // The rare path delays the remaining work, as if this iteration had been slow.
        return faults.at("turn.slow") ? SLOW_TURN_NANOS : 0;
    }

    /** Resets the budget for the next iteration. */
    public void endTurn() {
        scans.scanWork = 0;
        spentWork = 0;
    }

    /** Drops the tasks, because the shard shuts down. */
    public void stop() {
        next.stop();
        attempts.clear();
        sliced.clear();
    }

    /** Reports the number of waiting tasks and the total number of deferrals. */
    public void report(MetricReport report) {
        report.gauge(BudgetMetrics.name("Waiting", "event-loop-work"), attempts.size() + sliced.size());
        report.gauge(BudgetMetrics.name("Deferrals", "event-loop-work"), deferrals);
    }
}
