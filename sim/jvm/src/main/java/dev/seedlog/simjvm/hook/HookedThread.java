package dev.seedlog.simjvm.hook;

import org.jspecify.annotations.Nullable;

/**
 * The interface through which hooks access a simulated thread. Only the currently scheduled thread (see {@link
 * ScheduledThread}) calls these methods.
 */
public interface HookedThread {

    /** The timeout of a wait without one. */
    long FOREVER = Long.MAX_VALUE;

    Thread thread();

    HookedProcess process();

    /** Another thread of the same run, or null. */
    @Nullable HookedThread find(Thread other);

    Thread.State state();

    /** Whether its process has ended, so that it must unwind. */
    boolean isKilled();

    /** Whether it runs a static initializer. That happens once in a JVM, so it must leave no trace in a run. */
    boolean isInitializing();

    void beginInitializer(String className);

    void endInitializer();

    /** Changes the number of initializers in progress whose classes belong to its process. These are simulated. */
    void countOwnInitializers(int change);

    long nanoTime();

    long epochMs();

    /** The next random number from a stream. Using one stream does not affect the other streams. */
    long random(String stream);

    /** A class uses ThreadLocalRandom. */
    void onLocalRandom(String className);

    /** The next number for ThreadLocalRandom, from the stream of its latest user. */
    long localRandom();

    void sleep(long nanos) throws InterruptedException;

    /** Lets other threads run, and some time pass. */
    void yieldTurn();

    void park(long nanos);

    void unpark();

    void interrupt();

    boolean isInterrupted();

    /** Returns when no other simulated thread holds a monitor. */
    void beforeMonitorEnter(Object monitor);

    void await(Object monitor, long nanos) throws InterruptedException;

    void signal(Object monitor, int maxThreads);

    /** Yields control for the last time. */
    void onExit();
}
