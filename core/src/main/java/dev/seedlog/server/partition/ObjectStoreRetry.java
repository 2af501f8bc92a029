package dev.seedlog.server.partition;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;

/**
 * Retries a request that is waiting for the object store, with increasing backoff, until a deadline. A timer triggers
 * the retries, because waking the request whenever the partition changes would retry it on every append.
 */
final class ObjectStoreRetry {
    private static final long MIN_DELAY_NANOS = Nanos.ofMillis(2);
    private static final long MAX_DELAY_NANOS = Nanos.ofMillis(250);

    private final Clock clock;
    private final Timer timer;
    private final long beganNanos;
    private final long timeoutNanos;

    ObjectStoreRetry(ShardEnv env, long timeoutMs, Runnable retry) {
        this.clock = env.clock();
        this.timer = env.timers().create("object store wait", retry);
        this.beganNanos = clock.nanoTime();
        this.timeoutNanos = Nanos.ofMillis(timeoutMs);
    }

    boolean hasExpired() {
        return clock.nanoTime() - beganNanos >= timeoutNanos;
    }

    /** The delay is a quarter of the time so far. */
    void retryLater() {
        timer.startIn(Math.max(MIN_DELAY_NANOS, Math.min(MAX_DELAY_NANOS, (clock.nanoTime() - beganNanos) / 4)));
    }

    void stop() {
        timer.stop();
    }
}
