package dev.seedlog.simjvm.hook;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Prevents static fields from leaking state between simulation runs. Reseeds static random number generators before
 * each run, and restores static counters afterwards.
 */
public final class StaticFields {

    /** These number their clients and threads. A run starts them afresh, because other tests also use them. */
    private static final List<String> LIBRARIES = List.of("org/apache/kafka/", "org/springframework/");
    private static final Queue<LongConsumer> RESETS = new ConcurrentLinkedQueue<>();
    private static final Queue<Counter> COUNTERS = new ConcurrentLinkedQueue<>();
    private static volatile long runSeed;

    /** Saves and restores the value of a static {@code AtomicInteger} or {@code AtomicLong}. */
    private static final class Counter {

        private final Number atomic;
        private long afterRun;
        private long lastSeen;

        Counter(Number atomic) {
            this.atomic = atomic;
            save();
        }

        void save() {
            afterRun = atomic.longValue();
            lastSeen = afterRun;
        }

        void set(long value) {
            if (atomic instanceof AtomicInteger small) {
                small.set((int) value);
            } else {
                ((AtomicLong) atomic).set(value);
            }
        }
    }

    private StaticFields() {
    }

    /** Called at the start of each static initializer. */
    public static void beginInitializer(String className) {
        HookedThread self = ScheduledThread.current();
        if (self != null) {
            keepChangesOfInitializers(self);
            self.beginInitializer(className);
        }
    }

    /** Called at the end of each static initializer, even if it throws. */
    public static void endInitializer() {
        HookedThread self = ScheduledThread.current();
        if (self != null) {
            keepChangesOfInitializers(self);
            self.endInitializer();
        }
    }

    /** Called at the start of the static initializer of a class that belongs to one life of a process. */
    public static void beginOwnInitializer() {
        if (ScheduledThread.isHeld()) {
            ScheduledThread.require().countOwnInitializers(1);
        }
    }

    /** Called at its end, even if it throws. */
    public static void endOwnInitializer() {
        if (ScheduledThread.isHeld()) {
            ScheduledThread.require().countOwnInitializers(-1);
        }
    }

    /** Called when a shared class of the application has read a static field. A primitive value is null. */
    public static void onRead(@Nullable Object value, String fieldName) {
        if (ScheduledThread.isScheduled()) {
            ScheduledThread.require().process().onStaticRead(fieldName, value);
        }
    }

    /** Called when such a class has written one. */
    public static void onWrite(String fieldName) {
        if (ScheduledThread.isScheduled()) {
            ScheduledThread.require().process().onStaticWrite(fieldName);
        }
    }

    /** A number that an initializer has taken stays in use, such as the slot of a thread-local variable. */
    private static void keepChangesOfInitializers(HookedThread self) {
        for (Counter counter : COUNTERS) {
            if (self.isInitializing() && counter.atomic.longValue() != counter.lastSeen) {
                counter.save();
            }
            counter.lastSeen = counter.atomic.longValue();
        }
    }

    /** Called with the values of counters, estimates and generators when their initializer returns. */
    public static void register(@Nullable Object value, String fieldName) {
        if (value instanceof Number atomic) {
            Counter counter = new Counter(atomic);
            COUNTERS.add(counter);
            if (LIBRARIES.stream().anyMatch(fieldName::startsWith)) {
                long initial = atomic.longValue();
                RESETS.add(seed -> counter.set(initial));
            }
        } else if (value instanceof Map<?, ?> estimates) {
            RESETS.add(seed -> estimates.clear());
        } else if (value instanceof Random random && value.getClass() == Random.class) {
            LongConsumer reset = seed -> random.setSeed(new SplittableRandom(seed + fieldName.hashCode()).nextLong());
            RESETS.add(reset);
            if (ScheduledThread.isHeld()) {
                reset.accept(runSeed);
            }
        }
    }

    public static void beforeRun(long seed) {
        runSeed = seed;
        COUNTERS.forEach(Counter::save);
        RESETS.forEach(reset -> reset.accept(seed));
    }

    public static void afterRun() {
        COUNTERS.forEach(counter -> counter.set(counter.afterRun));
    }
}
