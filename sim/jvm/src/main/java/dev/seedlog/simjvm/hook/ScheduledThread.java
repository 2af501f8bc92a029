package dev.seedlog.simjvm.hook;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records which thread has control under the cooperative scheduler. At most one simulated thread in the JVM has control
 * at a time, and that thread yields control when it blocks.
 */
public final class ScheduledThread {

    private static volatile @Nullable HookedThread holder;
    private static volatile @Nullable Thread driver;
    /** The threads that failed to yield control. They unwind at their next hook. */
    private static volatile HookedThread[] abandoned = {};

    private ScheduledThread() {
    }

    public static @Nullable HookedThread holder() {
        return holder;
    }

    /** Gives control to a thread, or back to the driver if the argument is null. */
    public static void passTo(@Nullable HookedThread thread) {
        holder = thread;
    }

    /** Sets the thread that runs the simulated world; null between runs. */
    public static void setDriver(@Nullable Thread thread) {
        driver = thread;
    }

    /** Whether the calling thread runs the simulated world. */
    public static boolean isDriver() {
        return driver == Thread.currentThread();
    }

    /** Takes control away from a killed thread that does not yield. */
    public static synchronized void abandon(HookedThread thread) {
        abandoned = Stream.concat(Stream.of(abandoned), Stream.of(thread)).toArray(HookedThread[]::new);
        holder = null;
    }

    /** An abandoned thread has ended. */
    public static synchronized void forget(HookedThread thread) {
        abandoned = Stream.of(abandoned).filter(each -> each != thread).toArray(HookedThread[]::new);
    }

    static boolean hasAbandoned() {
        return abandoned.length > 0;
    }

    /** The calling thread, or null if it is not simulated. */
    public static @Nullable HookedThread current() {
        HookedThread running = holder;
        if (running != null && running.thread() == Thread.currentThread()) {
            return running;
        }
        for (HookedThread each : abandoned) {
            if (each.thread() == Thread.currentThread()) {
                return each;
            }
        }
        return null;
    }

    /** The calling thread, or null if it is not simulated or runs a static initializer. */
    static @Nullable HookedThread scheduled() {
        HookedThread current = current();
        return current == null || current.isInitializing() ? null : current;
    }

    static HookedThread require() {
        return Objects.requireNonNull(current());
    }

    /** Whether the calling thread is simulated. */
    public static boolean isHeld() {
        return current() != null;
    }

    /** Whether the calling thread is simulated, and runs no static initializer. */
    public static boolean isScheduled() {
        return scheduled() != null;
    }

    /** Whether the calling thread and this other one are both simulated. */
    public static boolean isPeer(Thread other) {
        HookedThread current = current();
        return current != null && other != current.thread() && current.find(other) != null;
    }
}
