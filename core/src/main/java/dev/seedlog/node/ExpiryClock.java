package dev.seedlog.node;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a wrong wall clock from deleting data. If the wall clock jumps forward by more than a minute,
 * {@link #expiryMillis} ignores the jump and continues by the monotonic clock.
 *
 * <p>The wall clock is trusted again when it returns to its previous time, or after it has kept its new time for a day.
 * A backward jump takes effect immediately, because it only delays deletions. An error that is present when the process
 * starts cannot be detected. Each shard has its own instance.
 */
public final class ExpiryClock implements Clock {

    /** The largest jump that is treated as an ordinary correction. */
    public static final long MAX_TRUSTED_JUMP_MS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(ExpiryClock.class);
    private static final int DISTRUST_HOURS = 24;
    private static final long CHECK_INTERVAL_NANOS = Nanos.ofSeconds(5);

    private final Clock clock;
    private final Timer timer;
    private final Consumer<String> warnings;
    /** The wall clock minus the monotonic clock, when the wall clock was last trusted. */
    private long trustedOffsetMs;
    /** The same difference at the last check. */
    private long lastOffsetMs;
    /** When a check last found a large jump. */
    private long lastJumpNanos;

    ExpiryClock(Clock clock, Timers timers, Consumer<String> warnings) {
        this.clock = clock;
        this.warnings = warnings;
        this.trustedOffsetMs = offsetMs();
        this.lastOffsetMs = trustedOffsetMs;
        this.timer = timers.create("wall clock check", this::check);
        timer.startIn(CHECK_INTERVAL_NANOS);
    }

    /** Returns the environment with a protected clock. Only the control loop logs jumps. */
    static ShardEnv addTo(ShardEnv env) {
        Consumer<String> warnings = env.shards().self() == env.shards().controlLoop() ? LOG::warn : warning -> {};
        return new ShardEnv(new ExpiryClock(env.clock(), env.timers(), warnings), env.timers(), env.random(),
                env.network(), env.disk(), env.shards(), env.faults(), env.probes());
    }

    private long offsetMs() {
        return clock.epochMillis() - Nanos.toMillis(clock.nanoTime());
    }

    private void check() {
        long offsetMs = offsetMs();
        long jumpMs = offsetMs - trustedOffsetMs;
        if (Math.abs(jumpMs) <= MAX_TRUSTED_JUMP_MS) {
            trustedOffsetMs = offsetMs;
        } else if (Math.abs(offsetMs - lastOffsetMs) > MAX_TRUSTED_JUMP_MS) {
            lastJumpNanos = clock.nanoTime();
            warnings.accept(jumpMs < 0 ? "The wall clock jumped back by " + -jumpMs + " ms. Check the host's clock"
                    : "The wall clock jumped forward by " + jumpMs
                            + " ms. Retention and expiration ignore the jump for "
                            + DISTRUST_HOURS + " hours. If the clock is wrong, correct it before restarting this node");
        } else if (clock.nanoTime() - lastJumpNanos >= Nanos.ofSeconds(DISTRUST_HOURS * 3_600L)) {
            trustedOffsetMs = offsetMs;
            warnings.accept("Accepted the wall clock's jump of " + jumpMs + " ms after " + DISTRUST_HOURS + " hours");
        }
        lastOffsetMs = offsetMs;
        timer.startIn(CHECK_INTERVAL_NANOS);
    }

    @Override
    public long expiryMillis() {
        long jumpMs = offsetMs() - trustedOffsetMs;
        return clock.epochMillis() - (jumpMs > MAX_TRUSTED_JUMP_MS ? jumpMs : 0);
    }

    @Override
    public long epochMillis() {
        return clock.epochMillis();
    }

    @Override
    public long nanoTime() {
        return clock.nanoTime();
    }

    @Override
    public long workNanos() {
        return clock.workNanos();
    }
}
