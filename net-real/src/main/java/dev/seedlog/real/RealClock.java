package dev.seedlog.real;

import dev.seedlog.env.Clock;

/** The system clocks, sampled once at the start of each event loop iteration. */
final class RealClock implements Clock {

    private long nanoTime;
    private long epochMillis;

    RealClock() {
        sample();
    }

    /** Reads the clocks for a new turn. */
    void sample() {
        nanoTime = System.nanoTime();
        epochMillis = System.currentTimeMillis();
    }

    @Override
    public long nanoTime() {
        return nanoTime;
    }

    @Override
    public long workNanos() {
        return System.nanoTime();
    }

    @Override
    public long epochMillis() {
        return epochMillis;
    }
}
