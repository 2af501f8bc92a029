package dev.seedlog.simjvm;

import dev.seedlog.base.LateInit;
import dev.seedlog.simjvm.hook.NativeThreads;
import dev.seedlog.simjvm.hook.ScheduledThread;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A cooperative scheduler that runs one simulated thread at a time. Control passes between the simulated threads and
 * the driver, which is the thread that runs the simulation. Only the thread that currently has control accesses the
 * threads' state.
 */
final class Scheduler {

    private static final int MAX_THREADS = 1_000;
    private static final int MAX_STACKS = 10;

    private final Thread driver = Thread.currentThread();
    private final List<SimulatedThread> threads = new ArrayList<>();
    /** Ended threads stay, because their native threads end a little later. */
    private final Long2ObjectHashMap<SimulatedThread> byId = new Long2ObjectHashMap<>();
    private final Monitors monitors = new Monitors();
    @LateInit
    private Watchdog watchdog;
    private volatile long switches;
    private volatile @Nullable ProcessFailure failure;

    /** Starts the clock of the run's limits. */
    void begin() {
        watchdog = new Watchdog();
    }

    Monitors monitors() {
        return monitors;
    }

    /** The threads that have not ended, in the order of their starts. */
    List<SimulatedThread> threads() {
        return threads;
    }

    @Nullable SimulatedThread find(@Nullable Thread thread) {
        return thread == null ? null : byId.get(thread.threadId());
    }

    boolean isInside() {
        return ScheduledThread.isHeld() && find(Thread.currentThread()) != null;
    }

    void add(SimulatedThread thread) {
        if (find(thread.thread()) != null) {
            throw new IllegalThreadStateException();
        }
        if (threads.size() >= MAX_THREADS && isInside()) {
            throw failHere("starts a thread, but a run may have only " + MAX_THREADS);
        }
        threads.add(thread);
        byId.put(thread.thread().threadId(), thread);
    }

    void remove(SimulatedThread thread) {
        threads.remove(thread);
        thread.process().threads().remove(thread);
    }

    /** Runs the threads of a process until none of them can run. */
    void runTurn(JavaProcess process) {
        SimulatedThread first = failure == null ? process.nextThread() : null;
        if (first != null) {
            transferControl(first);
            afterReleases();
            String exceeded = watchdog.exceededLimit();
            if (exceeded != null) {
                fail(exceeded + stacks());
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Called by a thread that blocks or ends. */
    void passOn(SimulatedThread holder) {
        switches++;
        SimulatedThread next = failure == null && !holder.isKilled() ? holder.process().nextThread() : null;
        if (next != null) {
            next.resume();
        } else {
            ScheduledThread.passTo(null);
            NativeThreads.unpark(driver);
        }
    }

    void transferControl(SimulatedThread first) {
        long seenSwitches = switches;
        long seenNanos = System.nanoTime();
        watchdog.onSwitch();
        first.resume();
        while (ScheduledThread.holder() instanceof SimulatedThread holder) {
            long heldNanos = System.nanoTime() - seenNanos;
            if (seenSwitches != switches) {
                seenSwitches = switches;
                seenNanos += heldNanos;
                watchdog.onSwitch();
            } else if (heldNanos >= Watchdog.SAMPLE_NANOS && abandonIfStuck(holder, heldNanos)) {
                return;
            }
            NativeThreads.park(false, Watchdog.SAMPLE_NANOS);
        }
    }

    private boolean abandonIfStuck(SimulatedThread holder, long heldNanos) {
        String problem = isBlockedByPeer(holder)
                ? "The " + holder + " needs a JDK-internal monitor (for example, in computeIfAbsent) that a"
                        + " waiting thread holds; the simulation cannot switch threads there."
                : watchdog.sample(holder, heldNanos);
        if (problem == null && !holder.isKilled()) {
            problem = watchdog.exceededLimit();
        }
        // A thread that has started to yield control gets twice the time, but must not hang the driver either.
        if (problem == null || (!holder.abandon() && !watchdog.isStalled(heldNanos / 2))) {
            return false;
        }
        fail(problem + stacks());
        remove(holder);
        holder.unwindAbandoned();
        return true;
    }

    private boolean isBlockedByPeer(SimulatedThread holder) {
        if (holder.thread().getState() != Thread.State.BLOCKED) {
            return false;
        }
        // One snapshot, because a thread that has just yielded control may hold a monitor for a moment.
        List<ThreadInfo> all = List.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 1));
        return all.stream().filter(each -> each.getThreadId() == holder.thread().threadId()
                && each.getThreadState() == Thread.State.BLOCKED && byId.containsKey(each.getLockOwnerId()))
                .anyMatch(blocked -> all.stream().anyMatch(owner -> owner.getThreadId() == blocked.getLockOwnerId()
                        && owner.getThreadState() == Thread.State.WAITING
                        && owner.getStackTrace()[0].getMethodName().equals("park")));
    }

    /** Unwinds the threads of a process that has ended. */
    void kill(List<SimulatedThread> victims) {
        List.copyOf(victims).forEach(SimulatedThread::kill);
        afterReleases();
    }

    void killAll() {
        kill(threads);
    }

    /** Serves the threads of other processes that have waited for a monitor. A killed one may need it to unwind. */
    private void afterReleases() {
        int index = 0;
        while (index < threads.size()) {
            SimulatedThread thread = threads.get(index++);
            if (thread.canRun() && thread.isKilled()) {
                transferControl(thread);
                index = 0;
            } else if (thread.canRun() && thread.wantedMonitor() != null) {
                thread.process().requestTurn();
            }
        }
    }

    /** Fails the run if a thread that is about to block closes a cycle of threads that wait for each other's locks. */
    void checkDeadlock(SimulatedThread blocking) {
        SimulatedThread owner = blocking.awaitedThread();
        List<SimulatedThread> chain = new ArrayList<>(0);
        for (; owner != null && !chain.contains(owner); owner = owner.awaitedThread()) {
            chain.add(owner);
        }
        if (chain.contains(blocking)) {
            fail("These threads are in a deadlock: each waits for a lock that the next one holds." + stacks(chain));
        }
    }

    /** Fails the run with a sentence about the calling code, and blocks its thread until it is unwound. */
    Error failHere(String predicate) {
        SimulatedThread self = SimulatedThread.current();
        if (!self.isKilled()) {
            fail("In process " + self.process() + ", " + Frames.caller(new Throwable().getStackTrace()) + " "
                    + predicate
                    + ".");
        }
        return self.blockUntilKilled();
    }

    void fail(String message) {
        if (failure == null) {
            failure = new ProcessFailure(message);
        }
    }

    @Nullable ProcessFailure failure() {
        return failure;
    }

    String stacks() {
        return stacks(List.copyOf(threads));
    }

    private static String stacks(List<SimulatedThread> some) {
        return some.stream().flatMap(thread -> Stream.of(Frames.lines(thread.thread().getStackTrace()))
                .filter(lines -> !lines.isEmpty()).map(lines -> "\n    " + thread + lines))
                .limit(MAX_STACKS).collect(Collectors.joining());
    }
}
