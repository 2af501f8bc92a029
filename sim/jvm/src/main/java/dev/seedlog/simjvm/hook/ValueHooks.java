package dev.seedlog.simjvm.hook;

import dev.seedlog.simjvm.hook.Hook.At;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Hooks for values that would otherwise differ between runs or hosts: clocks, random numbers and the processor count.
 */
public final class ValueHooks {

    /** The number of processors on every simulated host. */
    static final int PROCESSORS = 2;

    private static final String LOCAL_RANDOM = "java/util/concurrent/ThreadLocalRandom.";

    private ValueHooks() {
    }

    @Hook(at = At.CALL, of = "java/lang/System.nanoTime()J")
    public static long nanoTime() {
        HookedThread self = ScheduledThread.current();
        return self == null ? System.nanoTime() : self.nanoTime();
    }

    @Hook(at = At.CALL, of = "java/lang/System.currentTimeMillis()J")
    public static long currentTimeMillis() {
        HookedThread self = ScheduledThread.current();
        return self == null ? System.currentTimeMillis() : self.epochMs();
    }

    @Hook(at = At.BODY, of = "java/time/Clock.currentInstant")
    public static Instant currentInstant() {
        return Instant.ofEpochMilli(ScheduledThread.require().epochMs());
    }

    @Hook(at = At.CALL, of = "java/lang/Runtime.availableProcessors()I")
    public static int availableProcessors(Runtime runtime) {
        return ScheduledThread.isHeld() ? PROCESSORS : runtime.availableProcessors();
    }

    @Hook(at = At.BODY, of = "java/util/Random.seedUniquifier")
    public static long seed() {
        return ScheduledThread.require().random("seed");
    }

    @Hook(at = At.READ, of = "java/util/SplittableRandom.defaultGen")
    public static AtomicLong seeds(AtomicLong shared) {
        return ScheduledThread.isHeld() ? new AtomicLong(seed()) : shared;
    }

    @Hook(at = At.BODY, of = LOCAL_RANDOM + "nextSeed")
    public static long nextLocalSeed() {
        return ScheduledThread.require().localRandom();
    }

    /** Called before each call of a method of ThreadLocalRandom. */
    public static void onLocalRandom(String className) {
        if (ScheduledThread.isScheduled()) {
            ScheduledThread.require().onLocalRandom(className);
        }
    }

    /** These choose the queues of a ForkJoinPool, and must not be 0. */
    @Hook(at = At.BODY, of = {LOCAL_RANDOM + "getProbe", LOCAL_RANDOM + "nextSecondarySeed"})
    public static int probe() {
        return 1;
    }

    @Hook(at = At.BODY, of = {"java/lang/Math.random", "java/lang/StrictMath.random"})
    public static double fraction() {
        return generator("fraction").nextDouble();
    }

    @Hook(at = At.BODY, of = "java/util/Collections.shuffle(Ljava/util/List;)V")
    public static void shuffle(List<?> list) {
        Collections.shuffle(list, generator("shuffle"));
    }

    /** A static initializer gets real bytes: it may name a temporary file, which no other JVM must overwrite. */
    @Hook(at = At.BODY, of = "java/security/SecureRandom.nextBytes([B)V", when = "isScheduled")
    public static void secureBytes(Object secureRandom, byte[] bytes) {
        generator("secure").nextBytes(bytes);
    }

    private static Random generator(String stream) {
        return new Random(ScheduledThread.require().random(stream));
    }

    /**
     * Each JVM randomizes the iteration order of {@code Set.of}. This hook fixes the order for all threads, because
     * they copy sets.
     */
    @Hook(at = At.READ, of = "java/util/ImmutableCollections.SALT32L")
    public static long iterationSalt(long generated) {
        return 0;
    }

    @Hook(at = At.READ, of = "java/util/ImmutableCollections.REVERSE")
    public static boolean isIterationReversed(boolean generated) {
        return true;
    }

    /** A JVM numbers its proxy classes and their modules in the order of their first use. */
    @Hook(at = At.RESULT, of = "java/lang/StackTraceElement.toString")
    public static String frameText(String text) {
        return ScheduledThread.isHeld() && text.contains("$Proxy") ? text.replaceAll("(\\$Proxy|jdk\\.proxy)\\d+", "$1")
                : text;
    }

    /**
     * Called with the receiver and the result of each {@code hashCode()} of a library. All identity hashes are equal in
     * this JVM, but frameworks such as Micronaut take that of a class for its identity.
     */
    public static int onHashCode(Object receiver, int hash) {
        // The names of lambdas and proxies depend on the JVM's earlier work.
        return receiver instanceof Class<?> type && !type.isHidden() && !Proxy.class.isAssignableFrom(type)
                ? type.getName().hashCode() : hash;
    }
}
