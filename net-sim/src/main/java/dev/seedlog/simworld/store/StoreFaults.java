package dev.seedlog.simworld.store;

import dev.seedlog.env.RandomSource;
import dev.seedlog.simworld.engine.RandomValues;
import dev.seedlog.simworld.engine.StoreFault;
import java.util.Arrays;
import java.util.function.Predicate;

/**
 * Configures fault injection for simulated object store requests, either for one host or for all hosts. No faults are
 * enabled by default.
 */
public final class StoreFaults {
    private static final long DEFAULT_MAX_DELAY_NANOS = 2_000_000_000L;
    private static final long DEFAULT_MAX_LATENESS_NANOS = 60_000_000_000L;

    private final int[] permilles = new int[StoreFault.values().length];
    private Predicate<String> where = url -> true;
    private long mayHit = Long.MAX_VALUE;
    private long maxDelayNanos = DEFAULT_MAX_DELAY_NANOS;
    private long maxLatenessNanos = DEFAULT_MAX_LATENESS_NANOS;

    StoreFaults() {
    }

    /** Makes a fault hit requests with this probability, in thousandths. 0 ends it. */
    public StoreFaults set(StoreFault fault, int permille) {
        permilles[fault.ordinal()] = permille;
        return this;
    }

    /** Limits the faults to some URLs of objects or prefixes. */
    public StoreFaults where(Predicate<String> url) {
        where = url;
        return this;
    }

    /** Limits how many more faults are injected. */
    public StoreFaults atMost(long times) {
        mayHit = times;
        return this;
    }

    /** Sets the longest {@link StoreFault#DELAY}. The default is 2 s. */
    public StoreFaults maxDelay(long nanos) {
        maxDelayNanos = nanos;
        return this;
    }

    /** Sets the longest time from the timeout of a {@link StoreFault#LATE_WRITE} to its effect. The default is 60 s. */
    public StoreFaults maxLateness(long nanos) {
        maxLatenessNanos = nanos;
        return this;
    }

    /** Ends all faults, and restores the defaults. Late writes that are in flight still take effect. */
    public void clear() {
        Arrays.fill(permilles, 0);
        where = url -> true;
        mayHit = Long.MAX_VALUE;
        maxDelayNanos = DEFAULT_MAX_DELAY_NANOS;
        maxLatenessNanos = DEFAULT_MAX_LATENESS_NANOS;
    }

    public long maxDelayNanos() {
        return maxDelayNanos;
    }

    public long maxLatenessNanos() {
        return maxLatenessNanos;
    }

    boolean hits(StoreFault fault, String url, RandomSource random) {
        boolean hits = mayHit > 0 && where.test(url) && RandomValues.chance(random, permilles[fault.ordinal()]);
        if (hits) {
            mayHit--;
        }
        return hits;
    }
}
