package dev.seedlog.simworld;

import dev.seedlog.env.RandomSource;
import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.RandomValues;
import dev.seedlog.simworld.engine.SimContext;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated host's monotonic clock and wall clock. The monotonic clock starts at a random value after each boot. Both
 * clocks may drift, and the wall clock may jump. The wall clock time and the drift are preserved across reboots.
 */
public final class SimClock {

    private static final long MILLION = 1_000_000;
    private static final long WALL_AT_ZERO_MS = 1_767_225_600_000L;
    private static final long MAX_DRIFT_PPM = 500_000;
    private static final long MAX_BOOT_OFFSET_NANOS = 1L << 42;

    private final SimContext context;
    private final LongConsumer onChange;
    private long worldBase;
    private long localBase;
    private long wallOffsetNanos;
    private long transientErrorNanos;
    private long errorAtStartNanos;
    private long driftPpm;
    private boolean driftUnseen;
    private long wallUnseenNanos;

    /**
     * The clock after a boot.
     *
     * @param before the clock before the boot
     * @param onChange is called after each fault, with its size
     */
    SimClock(SimContext context, RandomSource random, @Nullable SimClock before, LongConsumer onChange) {
        this.context = context;
        this.onChange = onChange;
        this.localBase = RandomValues.between(random, -MAX_BOOT_OFFSET_NANOS, MAX_BOOT_OFFSET_NANOS);
        this.worldBase = context.nowNanos();
        if (before == null) {
            this.wallOffsetNanos = worldBase - localBase;
        } else {
            // The wall clock continues, with the same drift.
            this.wallOffsetNanos = before.nanoTime() + before.wallOffsetNanos - localBase;
            this.driftPpm = before.driftPpm;
            this.errorAtStartNanos = before.errorAtStartNanos;
        }
    }

    /**
     * Sets the drift of both clocks.
     *
     * @param partsPerMillion positive for fast clocks; between -500,000 and 500,000
     */
    public void setDrift(long partsPerMillion) {
        if (StrictMath.abs(partsPerMillion) > MAX_DRIFT_PPM) {
            throw new IllegalArgumentException("a drift of " + partsPerMillion + " ppm exceeds " + MAX_DRIFT_PPM);
        }
        long now = context.nowNanos();
        localBase = localAt(now);
        worldBase = now;
        driftPpm = partsPerMillion;
        driftUnseen = true;
        onChange.accept(partsPerMillion);
    }

    /** Makes the wall clock jump, back if {@code nanos} is negative. */
    public void jumpWall(long nanos) {
        wallOffsetNanos += nanos;
        wallUnseenNanos += nanos;
        onChange.accept(nanos);
    }

    /** Sets an additional error of the wall clock. It lasts until the next call, or until a process starts. */
    public void setTransientError(long nanos) {
        long jumpNanos = nanos - transientErrorNanos;
        transientErrorNanos = nanos;
        if (jumpNanos != 0) {
            wallUnseenNanos += nanos == 0 ? 0 : jumpNanos;
            onChange.accept(jumpNanos);
        }
    }

    /** Makes the next process on this host start with the given {@linkplain #setTransientError transient error}. */
    public void setErrorAtNextStart(long nanos) {
        errorAtStartNanos = nanos;
    }

    void onProcessStart() {
        setTransientError(errorAtStartNanos);
        errorAtStartNanos = 0;
    }

    /** The part of {@link #epochMillis} that comes from {@link #setTransientError}. */
    public long transientErrorMillis() {
        return transientErrorNanos / MILLION;
    }

    /** The monotonic clock. */
    public long nanoTime() {
        return localAt(context.nowNanos());
    }

    /** The wall clock. */
    public long epochMillis() {
        return WALL_AT_ZERO_MS + StrictMath.floorDiv(nanoTime() + wallOffsetNanos, MILLION) + transientErrorMillis();
    }

    /** A program reads the clocks, so their faults have an effect. */
    void seen() {
        if (driftUnseen) {
            driftUnseen = false;
            context.hits().hit(Hits.Kind.DRIFTED);
        }
        if (wallUnseenNanos != 0) {
            context.hits().hit(wallUnseenNanos > 0 ? Hits.Kind.WALL_FORWARD : Hits.Kind.WALL_BACK);
            wallUnseenNanos = 0;
        }
    }

    /** The virtual time at which the monotonic clock has reached a value. */
    long worldTimeOf(long localNanos) {
        if (localNanos > Long.MAX_VALUE / 4) {
            return Long.MAX_VALUE;
        }
        long local = localNanos - localBase;
        if (driftPpm == 0) {
            return worldBase + local;
        }
        long rate = MILLION + driftPpm;
        // May be a nanosecond too early; the caller checks again then.
        long world = local / rate * MILLION + local % rate * MILLION / rate;
        return worldBase + world + 1;
    }

    private long localAt(long worldTime) {
        long elapsed = worldTime - worldBase;
        long drift = driftPpm == 0 ? 0 : elapsed / MILLION * driftPpm + elapsed % MILLION * driftPpm / MILLION;
        return localBase + elapsed + drift;
    }
}
