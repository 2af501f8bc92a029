package dev.seedlog.simjvm;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Timer;
import dev.seedlog.simjvm.hook.HookedThread;
import dev.seedlog.simjvm.hook.NativeThreads;
import dev.seedlog.simjvm.hook.ProcessKilled;
import dev.seedlog.simjvm.hook.ScheduledThread;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A thread in a simulated process. It is backed by a platform thread that runs only when the cooperative scheduler
 * gives it control.
 */
final class SimulatedThread implements HookedThread {

    /** What a thread is waiting for. An interrupt ends every kind of wait except {@code DRIVER}. */
    enum Wait {
        NOTHING, UNPARK, TIME, SIGNAL, SOCKETS, DRIVER
    }

    /** A thread that reads the clock this often without blocking is taken to wait for it, as Kafka Streams does. */
    private static final int MAX_CLOCK_READS = 2_000;
    /**
     * The same for a main thread, the first time. The start of a framework reads it thousands of times, and more often
     * in a cold JVM, so a switch would come at another place in each run.
     */
    private static final int MAX_CLOCK_READS_IN_START = 100_000;
    /** The same for the task of a server. H2 retries an entire statement in a loop while its key is locked. */
    private static final int MAX_CLOCK_READS_IN_TASK = 32;
    private static final int MAX_ENTERED = 16;
    private static final long MIN_IDLE_NANOS = 50_000;
    private static final long MAX_IDLE_NANOS = Nanos.ofMillis(10);
    /** Longer timeouts would overflow a deadline. */
    private static final long MAX_TIMEOUT_NANOS = Long.MAX_VALUE / 4;
    private static final long INITIALIZER_EPOCH_MS = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

    private final Thread thread;
    private final JavaProcess process;
    private final Scheduler scheduler;
    private final Timer timeout;
    /** The monitors that it may hold. Leaving one has no hook, so {@link Thread#holdsLock} prunes the list. */
    private final List<Object> entered = new ArrayList<>();
    /** The random numbers of the static initializers in progress. */
    private final Deque<SplittableRandom> initializers = new ArrayDeque<>();
    /** Set while this thread has control. Cleared by the thread when it yields, or by the driver to abandon it. */
    private final AtomicBoolean isRunning = new AtomicBoolean();
    private Wait wait = Wait.NOTHING;
    private @Nullable Object wantedMonitor;
    private volatile boolean isInObjectWait;
    private boolean isStarted;
    private boolean hasEnded;
    private boolean hasPermit;
    /** The interrupt status while the thread is blocked. A real interrupt would end its wait to be scheduled. */
    private boolean isInterrupted;
    private volatile boolean isKilled;
    private String localRandomUser = "";
    private int ownInitializers;
    private int clockReads;
    private int maxClockReads;
    private boolean isOfServer;
    private long idleNanos = MIN_IDLE_NANOS;

    SimulatedThread(Thread thread, JavaProcess process, Scheduler scheduler) {
        this.thread = thread;
        this.process = process;
        this.scheduler = scheduler;
        this.maxClockReads = process.threads().isEmpty() ? MAX_CLOCK_READS_IN_START : MAX_CLOCK_READS;
        this.timeout = process.env().timers().create("thread", () -> wait = Wait.NOTHING);
    }

    /** @throws IllegalStateException if the calling thread is not simulated */
    static SimulatedThread current() {
        if (ScheduledThread.current() instanceof SimulatedThread current) {
            return current;
        }
        throw new IllegalStateException(
                "The thread " + Thread.currentThread().getName() + " is not part of a simulation.");
    }

    @Override
    public Thread thread() {
        return thread;
    }

    @Override
    public JavaProcess process() {
        return process;
    }

    /** An abandoned thread runs beside the others, so it must not reach them. */
    @Override
    public @Nullable HookedThread find(Thread other) {
        return ScheduledThread.holder() == this ? scheduler.find(other) : null;
    }

    @Override
    public Thread.State state() {
        if (hasEnded) {
            return Thread.State.TERMINATED;
        }
        if (wait == Wait.NOTHING || wait == Wait.SOCKETS) {
            return wantedMonitor == null ? Thread.State.RUNNABLE : Thread.State.BLOCKED;
        }
        return timeout.armed() ? Thread.State.TIMED_WAITING : Thread.State.WAITING;
    }

    // ---- cooperative scheduling ----

    boolean canRun() {
        return wait == Wait.NOTHING && (wantedMonitor == null || scheduler.monitors().owner(wantedMonitor) == null);
    }

    @Nullable Object wantedMonitor() {
        return wantedMonitor;
    }

    /** The owner of the lock that it waits for without a timeout. */
    @Nullable SimulatedThread awaitedThread() {
        if (wait == Wait.UNPARK && !timeout.armed()) {
            return scheduler.find(Synchronizers.owner(LockSupport.getBlocker(thread)));
        }
        return wait == Wait.NOTHING && wantedMonitor != null ? scheduler.monitors().owner(wantedMonitor) : null;
    }

    /** Ends its wait, if that is of this kind. */
    void wake(Wait kind) {
        if (wait == kind) {
            wait = Wait.NOTHING;
            process.requestTurn();
        }
    }

    /** Gives this thread control. The native thread is not started until now, so {@code run()} needs no hook. */
    void resume() {
        scheduler.monitors().onResumed(this);
        timeout.stop();
        isRunning.set(true);
        if (!isStarted) {
            isStarted = true;
            if (isInterrupted) {
                NativeThreads.interrupt(thread);
            }
            ScheduledThread.passTo(this);
            NativeThreads.start(thread);
            return;
        }
        if (isInObjectWait) {
            // A notify needs the monitor, which the JDK's code may hold for a blocked thread. The driver must not
            // block.
            isInObjectWait = false;
            NativeThreads.interrupt(thread);
        }
        ScheduledThread.passTo(this);
        NativeThreads.unpark(thread);
    }

    /**
     * Yields control until the thread is woken or its timeout expires.
     *
     * @throws ProcessKilled if its process has ended
     */
    void block(Wait kind, long timeoutNanos) {
        if (isKilled || !isRunning.compareAndSet(true, false)) {
            throw new ProcessKilled();
        }
        wait = kind;
        clockReads = 0;
        if (timeoutNanos < MAX_TIMEOUT_NANOS) {
            timeout.startIn(timeoutNanos);
        }
        isInObjectWait = kind == Wait.SIGNAL;
        Object released = isInObjectWait ? wantedMonitor : null;
        entered.removeIf(monitor -> monitor == released || !Thread.holdsLock(monitor));
        scheduler.monitors().onBlocked(this, entered);
        scheduler.checkDeadlock(this);
        isInterrupted = Thread.interrupted();
        scheduler.passOn(this);

        awaitScheduled(released);

        wantedMonitor = null;
        if (isKilled) {
            Synchronizers.leaveQueue(LockSupport.getBlocker(thread));
            throw new ProcessKilled();
        }
        if (isInterrupted) {
            NativeThreads.interrupt(thread);
        }
    }

    /** Only {@link Object#wait} can release a monitor. Real interrupts are not those of the run, and are dropped. */
    private void awaitScheduled(@Nullable Object released) {
        while (released != null && isInObjectWait) {
            try {
                released.wait();
            } catch (InterruptedException resumed) {
                // The loop's condition tells.
            }
        }
        while (ScheduledThread.current() != this) {
            NativeThreads.park(false, 0);
            Thread.interrupted();
        }
        Thread.interrupted();
    }

    Error blockUntilKilled() {
        while (true) {
            block(Wait.DRIVER, FOREVER);
        }
    }

    /** Blocks a thread that polls. Each successive round takes longer, so that a polling loop lets time pass. */
    void idle(Wait kind) {
        block(kind, idleNanos);
        idleNanos = Math.min(2 * idleNanos, MAX_IDLE_NANOS);
    }

    void resetIdleTime() {
        idleNanos = MIN_IDLE_NANOS;
    }

    void beginServerTask() {
        isOfServer = true;
        resetIdleTime();
    }

    // ---- the end ----

    /** Interrupts it, and runs it until it has to wait. The driver calls this after the world's last event. */
    void interruptAndRun() {
        interrupt();
        if (!hasEnded && !isKilled && canRun()) {
            scheduler.transferControl(this);
        }
    }

    @Override
    public boolean isKilled() {
        return isKilled;
    }

    /** Makes the thread unwind its stack the next time it is scheduled. */
    void kill() {
        isKilled = true;
        wait = Wait.NOTHING;
        if (!isInObjectWait) {
            wantedMonitor = null;
        }
        if (!isStarted) {
            end();
        }
    }

    /** Prevents the thread from yielding control. Returns false if it has already started to yield. */
    boolean abandon() {
        return isRunning.compareAndSet(true, false);
    }

    /** Takes control away from an abandoned thread, which then unwinds on its own. */
    void unwindAbandoned() {
        isKilled = true;
        ScheduledThread.abandon(this);
        thread.interrupt();
    }

    @Override
    public void onExit() {
        if (isRunning.compareAndSet(true, false)) {
            end();
            scheduler.passOn(this);
        } else {
            ScheduledThread.forget(this);
        }
    }

    private void end() {
        hasEnded = true;
        entered.clear();
        scheduler.remove(this);
        wakeWaiters(thread, Integer.MAX_VALUE);
    }

    // ---- clocks and random numbers ----

    @Override
    public boolean isInitializing() {
        return !initializers.isEmpty();
    }

    @Override
    public void beginInitializer(String className) {
        initializers.push(new SplittableRandom(className.hashCode()));
    }

    @Override
    public void endInitializer() {
        initializers.pop();
    }

    @Override
    public void countOwnInitializers(int change) {
        ownInitializers += change;
    }

    /**
     * Whether the process's other threads must wait for this thread's static initializer. A thread that uses a class
     * during its initialization would block inside the JVM without yielding control. The other threads therefore run
     * only if the initializer is waiting for one of them.
     */
    boolean excludesOthers() {
        return ownInitializers > 0 && wait != Wait.UNPARK && wait != Wait.SIGNAL && (wait != Wait.NOTHING || canRun());
    }

    @Override
    public long nanoTime() {
        return isInitializing() ? 0 : readClock().nanoTime();
    }

    @Override
    public long epochMs() {
        return isInitializing() ? INITIALIZER_EPOCH_MS : readClock().epochMillis();
    }

    private Clock readClock() {
        if (++clockReads > maxClockReads) {
            maxClockReads = MAX_CLOCK_READS;
            block(Wait.TIME, Nanos.ofMillis(1));
        } else if (isOfServer && clockReads > MAX_CLOCK_READS_IN_TASK) {
            yieldTurn();
        }
        return process.env().clock();
    }

    @Override
    public long random(String stream) {
        return (isInitializing() ? initializers.element() : process.random().ofCaller(stream)).nextLong();
    }

    @Override
    public void onLocalRandom(String className) {
        localRandomUser = className;
    }

    @Override
    public long localRandom() {
        return (isInitializing() ? initializers.element() : process.random().named(localRandomUser)).nextLong();
    }

    // ---- waits ----

    @Override
    public void sleep(long nanos) throws InterruptedException {
        throwIfInterrupted();
        if (nanos > 0) {
            block(Wait.TIME, nanos);
        } else {
            yieldTurn();
        }
        throwIfInterrupted();
    }

    @Override
    public void yieldTurn() {
        idle(Wait.TIME);
    }

    @Override
    public void park(long nanos) {
        Thread ahead = Synchronizers.ownerOrNext(LockSupport.getBlocker(thread));
        if (!isKilled && ahead != null && (ahead == thread || scheduler.find(ahead) == null)) {
            // A thread outside of the run has or had the lock, as that of standard output. The run must not notice.
            NativeThreads.park(false, MIN_IDLE_NANOS);
            return;
        }
        if (!hasPermit && nanos > 0 && !thread.isInterrupted()) {
            block(Wait.UNPARK, nanos);
        }
        hasPermit = false;
    }

    @Override
    public void unpark() {
        hasPermit = true;
        wake(Wait.UNPARK);
    }

    @Override
    public void interrupt() {
        isInterrupted = true;
        if (wait != Wait.DRIVER) {
            wake(wait);
        }
    }

    @Override
    public boolean isInterrupted() {
        return isInterrupted;
    }

    private static void throwIfInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    @Override
    public void beforeMonitorEnter(Object monitor) {
        for (int i = entered.size() - 1; i >= 0; i--) {
            if (entered.get(i) == monitor) {
                return;
            }
        }
        if (isKilled || scheduler.monitors().owner(monitor) != null) {
            wantedMonitor = monitor;
            block(Wait.NOTHING, FOREVER);
        }
        if (entered.size() >= MAX_ENTERED) {
            entered.removeIf(each -> !Thread.holdsLock(each));
        }
        entered.add(monitor);
    }

    @Override
    public void await(Object monitor, long nanos) throws InterruptedException {
        throwIfInterrupted();
        wantedMonitor = monitor;
        block(Wait.SIGNAL, nanos);
        entered.add(monitor);
        throwIfInterrupted();
    }

    @Override
    public void signal(Object monitor, int maxThreads) {
        if (!isKilled) {
            wakeWaiters(monitor, maxThreads);
        }
    }

    private void wakeWaiters(Object monitor, int maxThreads) {
        int woken = 0;
        for (SimulatedThread other : scheduler.threads()) {
            if (other.wait == Wait.SIGNAL && other.wantedMonitor == monitor && woken++ < maxThreads) {
                other.wake(Wait.SIGNAL);
            }
        }
    }

    @Override
    public String toString() {
        return "thread '" + thread.getName() + "' of process " + process;
    }
}
