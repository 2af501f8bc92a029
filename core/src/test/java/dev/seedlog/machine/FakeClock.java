package dev.seedlog.machine;

import dev.seedlog.env.Clock;

/** A clock that a test sets. */
public final class FakeClock implements Clock {

    private long nanos;
    private long wallAheadMs;

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public long epochMillis() {
        return nanos / 1_000_000 + wallAheadMs;
    }

    /** Lets time pass. */
    public void advanceMillis(long millis) {
        nanos += millis * 1_000_000;
    }

    /** Starts another event loop iteration. */
    public void tick() {
        nanos++;
    }

    /** Sets the wall clock forward, or back by a negative time. */
    public void jumpWallMillis(long millis) {
        wallAheadMs += millis;
    }
}
