package dev.seedlog.simjvm.hook;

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
 * Resets static counters and random generators before each run. Kafka's clients number their ids with such counters, so
 * a run would otherwise depend on the earlier ones.
 */
public final class StaticFields {

    private static final Queue<LongConsumer> RESETS = new ConcurrentLinkedQueue<>();
    private static volatile long runSeed;

    private StaticFields() {
    }

    /** Called at the start of each static initializer. */
    public static void beginInitializer(String className) {
        HookedThread self = Baton.current();
        if (self != null) {
            self.beginInitializer(className);
        }
    }

    /** Called at the end of each static initializer, even if it throws. */
    public static void endInitializer() {
        HookedThread self = Baton.current();
        if (self != null) {
            self.endInitializer();
        }
    }

    /** Called with the values of counters, estimates and generators when their initializer returns. */
    public static void register(@Nullable Object value, String fieldName) {
        if (value instanceof AtomicInteger counter) {
            int initial = counter.get();
            RESETS.add(seed -> counter.set(initial));
        } else if (value instanceof AtomicLong counter) {
            long initial = counter.get();
            RESETS.add(seed -> counter.set(initial));
        } else if (value instanceof Map<?, ?> estimates) {
            RESETS.add(seed -> estimates.clear());
        } else if (value instanceof Random random && value.getClass() == Random.class) {
            LongConsumer reset = seed -> random.setSeed(new SplittableRandom(seed + fieldName.hashCode()).nextLong());
            RESETS.add(reset);
            if (Baton.isHeld()) {
                reset.accept(runSeed);
            }
        }
    }

    /** Gives the counters their initial values, and seeds the generators. */
    public static void reset(long seed) {
        runSeed = seed;
        RESETS.forEach(reset -> reset.accept(seed));
    }
}
