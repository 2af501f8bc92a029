package dev.seedlog.request;

import static java.util.stream.Collectors.toCollection;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Probes;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the client requests of one event loop start, so that <b>a request that has been read starts after a
 * bounded amount of other work, whoever shares its principal.</b>
 *
 * <p>A request waits in a {@link RequestLane}, which is a FIFO queue for one user and request class. A connection has
 * at most one waiting request. The first request of a lane is tested for memory and started in the same step. If that
 * request is <em>blocked</em>, it keeps its place and delays only its own lane. A user with C connections therefore
 * waits for at most C-1 earlier requests in the lane.
 *
 * <p>An iteration starts client requests until they have used one <em>slice</em> of time. Without that limit, a client
 * could pipeline thousands of expensive requests, and delay Raft, heartbeats and replication until the broker is
 * fenced. The lanes take turns. A request cannot be interrupted, so the last request may overrun the slice. For
 * example, if one user queues a hundred requests of 50 ms, each iteration runs one of those requests, and another
 * user's request waits for one or two iterations.
 *
 * <p>Time is measured rather than estimated, so that the limit also covers costs that no handler declares. Each request
 * has a minimum cost, which makes the limit effective in simulation, where work takes almost no time.
 *
 * <p>Requests from authorized nodes are not scheduled. Callers charge the memory of their waiting tasks.
 */
public final class RequestScheduler {
    private static final long SLICE_NANOS = Nanos.ofMillis(8);
    /** How long one lane is served before the next lane. */
    private static final long QUANTUM_NANOS = SLICE_NANOS / 4;
    private static final long MIN_NANOS_PER_BYTE = 32;
    private static final int MAX_SHARD_REQUESTS = 256;
    private static final int MAX_CONTROL_LOOP_REQUESTS = 32;
    private static final long LONG_ITERATION_NANOS = Nanos.ofMillis(100);
    private static final long MAX_PAUSE_NANOS = Nanos.ofSeconds(1);
    private static final int PAUSE_PART = 2;

    private final Clock clock;
    private final Probes probes;
    private final boolean isControlLoop;
    private final long minRequestNanos;
    private final Timer wakeUp;
    /** The tasks of each lane that has any. The first lane that is not blocked is served next. */
    private final Map<RequestLane, Set<Task>> lanes = new LinkedHashMap<>();
    /** Whether a task has had to wait for time, so that new tasks must take turns too. */
    private boolean isBacklogged;
    /** Whether the last call of {@link #runQueued} left a blocked lane behind. */
    private boolean hasBlockedLanes;
    /** Identifies the iteration that {@link #spentNanos} belongs to. */
    private long iterationNanos;
    private long spentNanos;
    /** The users who have run very long requests, and are not served until {@link #pausedUntilNanos}. */
    private final Set<String> pausedUsers = new LinkedHashSet<>();
    private long pausedUntilNanos = Long.MIN_VALUE;

    /** Work that a client has requested. */
    @FunctionalInterface
    public interface Task {
        /** Handles one request, and returns its size in bytes, or 0 if the size is unknown. */
        int run();

        /** Whether the task must still wait. {@link #retryBlocked} must be called when the result may have changed. */
        default boolean isBlocked() {
            return false;
        }
    }

    private RequestScheduler(Clock clock, Timers timers, Probes probes, boolean isControlLoop) {
        this.clock = clock;
        this.probes = probes;
        this.isControlLoop = isControlLoop;
        this.minRequestNanos = SLICE_NANOS / (isControlLoop ? MAX_CONTROL_LOOP_REQUESTS : MAX_SHARD_REQUESTS);
        this.wakeUp = timers.create("client requests", isControlLoop ? () -> {} : this::runQueued);
    }

    /** Creates a scheduler that runs requests as they arrive, until the iteration's slice is used up. */
    public static RequestScheduler ofShard(Clock clock, Timers timers, Probes probes) {
        return new RequestScheduler(clock, timers, probes, false);
    }

    /** Creates a scheduler that queues all requests. Each iteration must end with a call of {@link #runQueued}. */
    public static RequestScheduler ofControlLoop(Clock clock, Timers timers, Probes probes) {
        return new RequestScheduler(clock, timers, probes, true);
    }

    /** Runs a task that is not blocked, unless it has to wait its turn. Returns whether the task ran. */
    public boolean tryRun(RequestLane lane, Task task) {
        if (isControlLoop || isBacklogged || !hasTime() || hasTasks(lane)) {
            return false;
        }
        run(task);
        return true;
    }

    /**
     * Whether a Produce request in this lane may start without being timed. Delaying a Produce request can cost a copy,
     * and {@code TurnBudget} limits its record processing, so it only waits for time in a very long iteration.
     */
    public boolean mayBypass(RequestLane lane) {
        return !hasTasks(lane) && clock.workNanos() - clock.nanoTime() <= LONG_ITERATION_NANOS;
    }

    private boolean hasTasks(RequestLane lane) {
        return !lanes.isEmpty() && lanes.containsKey(lane);
    }

    /** Runs a task later, after the lane's earlier tasks. Has no effect if the task is already waiting. */
    public void enqueue(RequestLane lane, Task task) {
        lanes.computeIfAbsent(lane, any -> new LinkedHashSet<>()).add(task);
        isBacklogged |= !hasTime();
        wakeUp();
    }

    /** Removes a task if it is waiting. */
    public void cancel(RequestLane lane, Task task) {
        remove(lane, task);
        retryBlocked();
    }

    /** Tests the blocked tasks again, in this event loop iteration or the next. */
    public void retryBlocked() {
        if (!lanes.isEmpty()) {
            wakeUp();
        }
    }

    /** Whether a request is waiting for something other than time. */
    public boolean hasBlockedLanes() {
        return hasBlockedLanes;
    }

    private void wakeUp() {
        if (!wakeUp.armed() || isControlLoop) {
            wakeUp.startIn(0);
        }
    }

    private void remove(RequestLane lane, Task task) {
        Set<Task> tasks = lanes.get(lane);
        if (tasks != null && tasks.remove(task) && tasks.isEmpty()) {
            lanes.remove(lane);
            hasBlockedLanes &= !lanes.isEmpty();
        }
    }

    /** Runs waiting tasks for the rest of this iteration's slice, and schedules another iteration if tasks remain. */
    public void runQueued() {
        if (lanes.isEmpty()) {
            isBacklogged = false;
            return;
        }
        while (hasTime() && hasRunnableLane()) {
            List.copyOf(lanes.keySet()).forEach(this::serve);
        }
        isBacklogged = hasRunnableLane();
        hasBlockedLanes = lanes.values().stream().anyMatch(tasks -> tasks.iterator().next().isBlocked());
        if (hasBlockedLanes) {
            probes.hit("memory.admission-waited");
        }
        if (isBacklogged) {
            probes.hit("requests.deferred");
            wakeUp.startIn(0);
        } else if (lanes.keySet().stream().anyMatch(this::isPaused)) {
            wakeUp.startIn(pausedUntilNanos - clock.nanoTime());
        } else {
            wakeUp.stop();
        }
    }

    private boolean hasRunnableLane() {
        return lanes.keySet().stream().anyMatch(lane -> nextTask(lane) != null);
    }

    /** The task that the lane can start now, if any. */
    private @Nullable Task nextTask(RequestLane lane) {
        Set<Task> tasks = lanes.get(lane);
        Task first = tasks == null || isPaused(lane) ? null : tasks.iterator().next();
        return first == null || first.isBlocked() ? null : first;
    }

    private boolean isPaused(RequestLane lane) {
        return clock.nanoTime() < pausedUntilNanos && pausedUsers.contains(lane.user());
    }

    /** Gives a lane its turn. A lane that cannot start a task keeps its place. */
    private void serve(RequestLane lane) {
        Task task = hasTime() ? nextTask(lane) : null;
        if (task == null) {
            return;
        }
        long startNanos = clock.workNanos();
        long untilNanos = Math.min(SLICE_NANOS, spentNanos + QUANTUM_NANOS);
        while (task != null) {
            remove(lane, task);
            run(task);
            task = spentNanos < untilNanos ? nextTask(lane) : null;
        }
        Set<Task> remaining = lanes.remove(lane);
        if (remaining != null) {
            lanes.put(lane, remaining);
        }
        pauseIfLong(lane.user(), startNanos, clock.workNanos());
    }

    /**
     * A metadata commit or a node's authentication takes several iterations, and would time out if each iteration ran
     * another very long request. After such a request, all users who send very long requests are therefore paused.
     */
    private void pauseIfLong(String user, long startNanos, long endNanos) {
        if (isControlLoop && endNanos - startNanos > LONG_ITERATION_NANOS) {
            pausedUsers.retainAll(lanes.keySet().stream().map(RequestLane::user).collect(toCollection(TreeSet::new)));
            pausedUsers.add(user);
            pausedUntilNanos = endNanos + Math.min(MAX_PAUSE_NANOS, (endNanos - startNanos) / PAUSE_PART);
        }
    }

    private void run(Task task) {
        long startNanos = clock.workNanos();
        int requestBytes = task.run();
        spentNanos += Math.max(clock.workNanos() - startNanos, minRequestNanos + MIN_NANOS_PER_BYTE * requestBytes);
    }

    private boolean hasTime() {
        if (iterationNanos != clock.nanoTime()) {
            iterationNanos = clock.nanoTime();
            spentNanos = 0;
        }
        return spentNanos < SLICE_NANOS;
    }
}
