package dev.seedlog.request;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Probes;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the time that client requests take in one event loop iteration, and divides that time fairly between users.
 * Without a limit, a client could pipeline thousands of small but expensive requests, and delay Raft, heartbeats and
 * replication until the broker is fenced.
 *
 * <p>An iteration starts client requests until they have used one <em>slice</em> of time. The remaining requests wait,
 * and their users are served round-robin. A request cannot be interrupted, so the last request may overrun the slice.
 * For example, if one user queues a hundred requests of 50 ms, each iteration runs one of those requests, and another
 * user's request waits for one or two iterations.
 *
 * <p>Time is measured rather than estimated, so that the limit also covers costs that no handler declares. Each request
 * has a minimum cost, which makes the limit effective in simulation, where work takes almost no time.
 *
 * <p>Requests from authorized nodes are not scheduled. Produce requests, whose record processing {@code TurnBudget}
 * limits, are scheduled only in a long iteration. Callers charge the memory of their waiting tasks.
 */
public final class RequestScheduler {
    private static final long SLICE_NANOS = Nanos.ofMillis(8);
    /** How long one user is served before the next user. */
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
    /** The waiting tasks of each user who has any. The first user is served next. */
    private final Map<String, Set<Task>> queues = new LinkedHashMap<>();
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

    /** Runs a task immediately, unless it has to wait. Returns whether the task ran. */
    public boolean tryRun(Task task) {
        if (isControlLoop || !queues.isEmpty() || !hasTime()) {
            return false;
        }
        run(task);
        return true;
    }

    /** Whether the current iteration has already taken many times as long as a slice. */
    public boolean isIterationLong() {
        return clock.workNanos() - clock.nanoTime() > LONG_ITERATION_NANOS;
    }

    /** Runs a task later, after the same user's earlier tasks. Has no effect if the task is already waiting. */
    public void enqueue(String user, Task task) {
        queues.computeIfAbsent(user, any -> new LinkedHashSet<>()).add(task);
        if (!wakeUp.armed() || isControlLoop) {
            wakeUp.startIn(0);
        }
    }

    /** Removes a task if it is waiting. */
    public void cancel(String user, Task task) {
        Set<Task> tasks = queues.get(user);
        if (tasks != null && tasks.remove(task) && tasks.isEmpty()) {
            queues.remove(user);
        }
    }

    /** Runs waiting tasks for the rest of this iteration's slice, and schedules another iteration if tasks remain. */
    public void runQueued() {
        if (queues.isEmpty()) {
            return;
        }
        String user = nextUser();
        while (user != null && hasTime()) {
            long startNanos = clock.workNanos();
            serve(user);
            pauseIfLong(user, startNanos, clock.workNanos());
            user = nextUser();
        }
        if (queues.isEmpty()) {
            wakeUp.stop();
        } else {
            probes.hit("requests.deferred");
            wakeUp.startIn(user == null ? pausedUntilNanos - clock.nanoTime() : 0);
        }
    }

    private @Nullable String nextUser() {
        for (String user : queues.keySet()) {
            if (clock.nanoTime() >= pausedUntilNanos || !pausedUsers.contains(user)) {
                return user;
            }
        }
        return null;
    }

    private void serve(String user) {
        long untilNanos = Math.min(SLICE_NANOS, spentNanos + QUANTUM_NANOS);
        for (Set<Task> tasks = queues.get(user); tasks != null && spentNanos < untilNanos; tasks = queues.get(user)) {
            Task task = tasks.iterator().next();
            cancel(user, task);
            run(task);
        }
        Set<Task> remaining = queues.remove(user);
        if (remaining != null) {
            queues.put(user, remaining);
        }
    }

    /**
     * A metadata commit or a node's authentication takes several iterations, and would time out if each iteration ran
     * another very long request. After such a request, all users who send very long requests are therefore paused.
     */
    private void pauseIfLong(String user, long startNanos, long endNanos) {
        if (isControlLoop && endNanos - startNanos > LONG_ITERATION_NANOS) {
            pausedUsers.retainAll(queues.keySet());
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
