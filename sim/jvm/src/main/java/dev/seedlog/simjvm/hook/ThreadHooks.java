package dev.seedlog.simjvm.hook;

import dev.seedlog.simjvm.hook.Hook.At;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Hooks for threads, parking and monitors. All of {@code java.util.concurrent} is built on these primitives, so it
 * needs no separate simulation.
 */
public final class ThreadHooks {

    private static final String THREAD = "java/lang/Thread.";
    /** The bit of this name in the characteristics of a Thread. */
    private static final int NO_INHERIT_THREAD_LOCALS = 1 << 2;

    private ThreadHooks() {
    }

    @Hook(at = At.CALL, of = THREAD + "start0()V")
    public static void start(Thread thread) {
        HookedThread self = ScheduledThread.scheduled();
        if (self == null || servesWholeJvm(thread)) {
            NativeThreads.start(thread);
        } else {
            self.process().start(thread);
        }
    }

    /** The JDK's own threads do, such as those of a Cleaner. But each process has its own cache of HTTP connections. */
    private static boolean servesWholeJvm(Thread thread) {
        return thread.getClass().getName().startsWith("jdk.internal.misc.")
                && !thread.getName().equals("Keep-Alive-Timer");
    }

    @Hook(at = At.BODY, of = "java/lang/ThreadBuilders.newVirtualThread", when = "isScheduled")
    public static Thread newVirtualThread(@Nullable Object scheduler, @Nullable String name, int characteristics,
            Runnable task) {
        return ScheduledThread.require().process().newVirtualThread(Objects.requireNonNullElse(name, ""), task,
                (characteristics & NO_INHERIT_THREAD_LOCALS) == 0);
    }

    @Hook(at = At.EXIT, of = THREAD + "exit()V")
    public static void onExit() {
        HookedThread self = ScheduledThread.current();
        if (self != null) {
            self.onExit();
        }
    }

    @Hook(at = At.BODY, of = THREAD + "dispatchUncaughtException")
    public static void onUncaught(Thread thread, Throwable thrown) {
        if (!ScheduledThread.require().isKilled()) {
            try {
                ScheduledThread.require().process().onUncaught(thread, thrown);
            } catch (ProcessKilled killed) {
                // The JVM would print it.
            }
        }
    }

    @Hook(at = At.BODY, of = THREAD + "interrupt()V", when = "isPeer")
    public static void interrupt(Thread other) {
        peer(other).interrupt();
    }

    @Hook(at = At.BODY, of = THREAD + "isInterrupted()Z", when = "isPeer")
    public static boolean isInterrupted(Thread other) {
        return peer(other).isInterrupted();
    }

    @Hook(at = At.BODY, of = THREAD + "isAlive()Z", when = "isPeer")
    public static boolean isAlive(Thread other) {
        return state(other) != Thread.State.TERMINATED;
    }

    @Hook(at = At.BODY, of = THREAD + "getState", when = "isPeer")
    public static Thread.State state(Thread other) {
        return peer(other).state();
    }

    @Hook(at = At.BODY, of = THREAD + "threadState", when = "isPeer")
    public static Thread.State internalState(Thread other) {
        return state(other);
    }

    private static HookedThread peer(Thread other) {
        return Objects.requireNonNull(ScheduledThread.require().find(other));
    }

    @Hook(at = At.CALL, of = THREAD + "sleep(J)V")
    public static void sleep(long ms) throws InterruptedException {
        sleep(ms, 0);
    }

    @Hook(at = At.CALL, of = THREAD + "sleep(JI)V")
    public static void sleep(long ms, int nanos) throws InterruptedException {
        HookedThread self = ScheduledThread.scheduled();
        if (self == null || ms < 0) {
            Thread.sleep(ms, nanos);
        } else {
            self.sleep(toNanos(ms, nanos));
        }
    }

    @Hook(at = At.BODY, of = THREAD + "sleep(Ljava/time/Duration;)V", when = "isScheduled")
    public static void sleep(Duration duration) throws InterruptedException {
        ScheduledThread.require().sleep(TimeUnit.NANOSECONDS.convert(duration));
    }

    /** Links a static call of {@code sleep} on another class, which may have inherited it from Thread. */
    public static CallSite linkSleep(MethodHandles.Lookup caller, String name, MethodType type, MethodHandle original)
            throws ReflectiveOperationException {
        boolean isInherited = caller.revealDirect(original).getDeclaringClass() == Thread.class;
        return new ConstantCallSite(isInherited ? caller.findStatic(ThreadHooks.class, name, type) : original);
    }

    @Hook(at = At.CALL, of = THREAD + "yield()V")
    public static void yieldTurn() {
        HookedThread self = ScheduledThread.scheduled();
        if (self == null) {
            Thread.yield();
        } else {
            self.yieldTurn();
        }
    }

    @Hook(at = At.CALL, of = "jdk/internal/misc/Unsafe.park(ZJ)V")
    public static void park(Object unsafe, boolean isAbsolute, long time) {
        HookedThread self = ScheduledThread.scheduled();
        if (self == null) {
            NativeThreads.park(isAbsolute, time);
        } else if (isAbsolute) {
            self.park(toNanos(time - self.epochMs(), 0));
        } else {
            self.park(time == 0 ? HookedThread.FOREVER : time);
        }
    }

    @Hook(at = At.CALL, of = "jdk/internal/misc/Unsafe.unpark(Ljava/lang/Object;)V")
    public static void unpark(Object unsafe, Object thread) {
        HookedThread self = ScheduledThread.current();
        HookedThread target = self != null && thread instanceof Thread other ? self.find(other) : null;
        if (target == null) {
            try {
                if (ScheduledThread.isScheduled() && thread instanceof Thread outsider) {
                    ScheduledThread.require().process().onOutsiderWoken(outsider);
                }
            } finally {
                NativeThreads.unpark(thread);
            }
        } else {
            target.unpark();
        }
    }

    /** Called before each {@code monitorenter}. */
    public static void beforeMonitorEnter(@Nullable Object monitor) {
        HookedThread self = ScheduledThread.scheduled();
        if (self != null && monitor != null) {
            self.beforeMonitorEnter(monitor);
        }
    }

    @Hook(at = At.CALL, of = "java/lang/Object.wait()V")
    public static void await(Object monitor) throws InterruptedException {
        await(monitor, 0, 0);
    }

    @Hook(at = At.CALL, of = "java/lang/Object.wait(J)V")
    public static void await(Object monitor, long ms) throws InterruptedException {
        await(monitor, ms, 0);
    }

    @Hook(at = At.CALL, of = "java/lang/Object.wait(JI)V")
    public static void await(Object monitor, long ms, int nanos) throws InterruptedException {
        HookedThread self = ScheduledThread.scheduled();
        if (self == null || ms < 0 || !Thread.holdsLock(monitor)) {
            monitor.wait(ms, nanos);
        } else {
            self.await(monitor, ms == 0 && nanos == 0 ? HookedThread.FOREVER : toNanos(ms, nanos));
        }
    }

    @Hook(at = At.CALL, of = "java/lang/Object.notify()V")
    public static void signal(Object monitor) {
        monitor.notify();
        signal(monitor, 1);
    }

    @Hook(at = At.CALL, of = "java/lang/Object.notifyAll()V")
    public static void signalAll(Object monitor) {
        monitor.notifyAll();
        signal(monitor, Integer.MAX_VALUE);
    }

    private static void signal(Object monitor, int maxThreads) {
        HookedThread self = ScheduledThread.current();
        if (self != null) {
            self.signal(monitor, maxThreads);
        }
    }

    /** Called in each catch and finally block, after it has released its locks. */
    public static void checkAlive() {
        HookedThread self = ScheduledThread.current();
        if (self != null && self.isKilled()) {
            throw new ProcessKilled();
        }
    }

    /** Called in each round of a loop, to end a thread that spins. */
    public static void onLoop() {
        if (ScheduledThread.hasAbandoned()) {
            checkAlive();
        }
    }

    private static long toNanos(long ms, int nanos) {
        long whole = TimeUnit.MILLISECONDS.toNanos(ms);
        return Math.max(whole, whole + nanos);
    }
}
