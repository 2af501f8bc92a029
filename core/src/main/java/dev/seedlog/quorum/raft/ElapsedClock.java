package dev.seedlog.quorum.raft;

import dev.seedlog.env.Clock;

/** A monotonic clock that starts at 0, as the Raft state machine expects. The host's clock has an arbitrary origin. */
final class ElapsedClock implements Clock {

    private final Clock clock;
    private final long startNanos;

    ElapsedClock(Clock clock) {
        this.clock = clock;
        this.startNanos = clock.nanoTime();
    }

    @Override
    public long nanoTime() {
        return clock.nanoTime() - startNanos;
    }

    @Override
    public long epochMillis() {
        return clock.epochMillis();
    }
}
