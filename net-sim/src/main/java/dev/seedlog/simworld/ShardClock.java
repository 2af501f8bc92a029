package dev.seedlog.simworld;

import dev.seedlog.env.Clock;
import dev.seedlog.simworld.engine.SimOptions;

/**
 * The clock seen by the program on a simulated shard. The time does not advance during an event loop iteration, but the
 * program's simulated processing time is tracked separately.
 */
final class ShardClock implements Clock {

    private final SimClock machine;
    private final SimOptions options;
    private long nanoTime = Long.MIN_VALUE;
    private long epochMillis;
    private long workedNanos;

    ShardClock(SimClock machine, SimOptions options) {
        this.machine = machine;
        this.options = options;
    }

    /** Reads the host's clock at the start of a turn. */
    void startTurn() {
        workedNanos = 0;
        // Strictly increasing, so that two turns never have the same time.
        nanoTime = Math.max(nanoTime + 1, machine.nanoTime());
        epochMillis = machine.epochMillis();
        machine.seen();
    }

    @Override
    public long nanoTime() {
        return nanoTime;
    }

    @Override
    public long epochMillis() {
        return epochMillis;
    }

    /** Each call takes as long as the shortest turn. */
    @Override
    public long workNanos() {
        workedNanos += options.eventLoop().minIterationNanos();
        return nanoTime + workedNanos;
    }

    /** The program received bytes, which take time. */
    void received(int bytes) {
        workedNanos += bytes * options.serviceNanosPerByte();
    }

    /** The program was blocked in a system call. */
    void blocked(long nanos) {
        workedNanos += nanos;
    }

    /** The time that the program has worked in this turn. */
    long workedNanos() {
        return workedNanos;
    }

    /** Whether the host's clock has reached a deadline. */
    boolean isDue(long deadlineNanos) {
        return deadlineNanos <= machine.nanoTime();
    }

    /** The virtual time at which the host's clock reaches a deadline. */
    long worldTimeOf(long deadlineNanos) {
        return machine.worldTimeOf(deadlineNanos);
    }
}
