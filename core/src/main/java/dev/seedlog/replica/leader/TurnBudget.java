package dev.seedlog.replica.leader;

import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.metric.BudgetMetrics;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.request.RequestContext;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Limits the work that requests do in one turn of a shard, so that no request delays the others for long. Work is
 * counted in the units of {@code RecordWork}, and a slice is {@code seedlog.turn.max.work} of them.
 *
 * <p>A step of a request, such as the validation of one batch, is attempted at once unless the turn has spent its
 * slice. An attempt is given up after a slice. The step then starts again and gets one slice in each turn. Only one
 * step at a time does so, because it keeps its codecs between turns. Tasks that wait take turns after each step.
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
    private long spentWork;
    private long deferrals;
    private boolean wasSliceLast;

    /** The next need of a task. */
    public enum Progress {
        /** Nothing: it has ended. */
        COMPLETE,
        /** An attempt at its next step. */
        NEXT_STEP,
        /** A slice for its current step. */
        NEXT_SLICE
    }

    /** Work of requests that continues in later turns. */
    public interface Task {
        /** Attempts the next step with the shard's codecs. */
        Progress attempt();

        /** Does a slice of the current step with {@code Codecs.second()}. */
        Progress slice();

        /** Drops the memory of its current step, because the client of its request has disconnected. */
        default void cancel() {
        }
    }

    public TurnBudget(long sliceWork, Timers timers, Faults faults, Probes probes) {
        this.faults = faults;
        this.sliceWork = sliceWork;
        this.next = timers.create("deferred work", this::runDeferred);
        this.probes = probes;
    }

    /** The work after which an attempt or a slice ends. */
    public long sliceWork() {
        return sliceWork;
    }

    /** Whether further steps have to wait for a later turn. */
    public boolean isSpent() {
        return spentWork >= sliceWork;
    }

    /** Counts work of this turn. */
    public void spend(long work) {
        spentWork += work;
    }

    /** Continues a task in later turns, unless it is complete. */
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

    /** Keeps the place of a task in the queue, but not its request after a disconnection. */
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

    /** Deferred tasks have a slice of their own, so that new requests cannot starve them. */
    private void runDeferred() {
        spentWork = 0;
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
            next.startIn(faults.at("turn.slow") ? SLOW_TURN_NANOS : 0);
        }
    }

    /** Begins the count for the next turn. */
    public void endTurn() {
        spentWork = 0;
    }

    /** Drops the tasks, because the shard shuts down. */
    public void stop() {
        next.stop();
        attempts.clear();
        sliced.clear();
    }

    /** Reports how many tasks wait, and how often one had to. */
    public void report(MetricReport report) {
        report.gauge(BudgetMetrics.name("Waiting", "turn-work"), attempts.size() + sliced.size());
        report.gauge(BudgetMetrics.name("Deferrals", "turn-work"), deferrals);
    }
}
