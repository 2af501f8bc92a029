package dev.seedlog.simjvm.hook;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;

/**
 * Provides direct access to the JDK's internal thread operations, bypassing the hooks. The cooperative scheduler uses
 * these operations to switch threads.
 */
public final class NativeThreads {

    private static final MethodHandle PARK;
    private static final MethodHandle UNPARK;
    private static final MethodHandle START;
    private static final MethodHandle INTERRUPT;
    private static final VarHandle INTERRUPTED;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            Object unsafe = Class.forName("jdk.internal.misc.Unsafe").getMethod("getUnsafe").invoke(null);
            PARK = lookup.bind(unsafe, "park", MethodType.methodType(void.class, boolean.class, long.class));
            UNPARK = lookup.bind(unsafe, "unpark", MethodType.methodType(void.class, Object.class));
            MethodHandles.Lookup inThread = MethodHandles.privateLookupIn(Thread.class, lookup);
            START = inThread.findVirtual(Thread.class, "start0", MethodType.methodType(void.class));
            INTERRUPT = inThread.findVirtual(Thread.class, "interrupt0", MethodType.methodType(void.class));
            INTERRUPTED = inThread.findVarHandle(Thread.class, "interrupted", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private NativeThreads() {
    }

    /** Parks until a time in epoch milliseconds, for some nanoseconds, or for a relative 0 without a limit. */
    public static void park(boolean isAbsolute, long time) {
        try {
            PARK.invokeExact(isAbsolute, time);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    public static void unpark(Object thread) {
        try {
            UNPARK.invokeExact(thread);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    public static void start(Thread thread) {
        try {
            START.invokeExact(thread);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Interrupts a thread without a call of {@link Thread#interrupt}, which is hooked and may be overridden. */
    public static void interrupt(Thread thread) {
        INTERRUPTED.setVolatile(thread, true);
        try {
            INTERRUPT.invokeExact(thread);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    private static RuntimeException unchecked(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        return (RuntimeException) thrown;
    }
}
