package dev.seedlog.node.clock;

import dev.seedlog.base.DurationText;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a wrong wall clock from deleting data. If the wall clock jumps forward by more than a minute,
 * {@link #expiryMillis} ignores the jump and continues by the monotonic clock.
 *
 * <p>Each jump is accepted after its own 24 hours, so a host that is suspended every night ignores only the latest
 * suspensions. A jump in the opposite direction is a correction, and cancels the ignored jumps, newest first. A
 * backward jump takes effect immediately, because it only delays deletions; it is remembered only so that its
 * correction is not ignored. An error that is present when the process starts is left to {@link ClusterClock}. Each
 * shard has its own instance.
 */
public final class ExpiryClock implements Clock {

    /** The largest jump that is treated as an ordinary correction. */
    public static final long MAX_TRUSTED_JUMP_MS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(ExpiryClock.class);
    private static final int DISTRUST_HOURS = 24;
    private static final long DISTRUST_NANOS = Nanos.ofSeconds(DISTRUST_HOURS * 3_600L);
    private static final long CHECK_INTERVAL_NANOS = Nanos.ofSeconds(5);

    private final Clock clock;
    private final Timer timer;
    private final Consumer<String> warnings;
    /** The jumps that are neither accepted nor corrected, oldest first. All have the same direction. */
    private final ArrayDeque<Jump> jumps = new ArrayDeque<>(0);
    /** The total size of {@link #jumps}. */
    private long jumpedMs;
    /** The wall clock minus the monotonic clock at the last check. */
    private long lastOffsetMs;

    /** A jump of the wall clock. The size is negative for a backward jump. */
    private record Jump(long sizeMs, long foundNanos) {
    }

    ExpiryClock(Clock clock, Timers timers, Consumer<String> warnings) {
        this.clock = clock;
        this.warnings = warnings;
        this.lastOffsetMs = offsetMs();
        this.timer = timers.create("wall clock check", this::check);
        timer.startIn(CHECK_INTERVAL_NANOS);
    }

    /** Protects an event loop's clock. Only the control loop logs jumps. */
    public static ExpiryClock of(ShardEnv env) {
        Consumer<String> warnings = env.shards().self() == env.shards().controlLoop() ? LOG::warn : warning -> {};
        return new ExpiryClock(env.clock(), env.timers(), warnings);
    }

    private long offsetMs() {
        return clock.epochMillis() - Nanos.toMillis(clock.nanoTime());
    }

    private static boolean isLarge(long jumpMs) {
        return Math.abs(jumpMs) > MAX_TRUSTED_JUMP_MS;
    }

    private void check() {
        long offsetMs = offsetMs();
        if (isLarge(offsetMs - lastOffsetMs)) {
            onJump(offsetMs - lastOffsetMs);
        }
        lastOffsetMs = offsetMs;
        while (!jumps.isEmpty() && clock.nanoTime() - jumps.getFirst().foundNanos >= DISTRUST_NANOS) {
            long sizeMs = jumps.removeFirst().sizeMs;
            jumpedMs -= sizeMs;
            warnings.accept("Accepted the wall clock's jump of " + DurationText.describe(Math.abs(sizeMs)) + " after "
                    + DISTRUST_HOURS + " hours");
        }
        timer.startIn(CHECK_INTERVAL_NANOS);
    }

    private void onJump(long sizeMs) {
        Jump rest = new Jump(sizeMs, clock.nanoTime());
        while (isLarge(rest.sizeMs) && !jumps.isEmpty() && jumps.getLast().sizeMs > 0 != rest.sizeMs > 0) {
            Jump corrected = jumps.removeLast();
            boolean isPartlyCorrected = Math.abs(corrected.sizeMs) > Math.abs(rest.sizeMs);
            rest = new Jump(corrected.sizeMs + rest.sizeMs, isPartlyCorrected ? corrected.foundNanos : rest.foundNanos);
        }
        if (isLarge(rest.sizeMs)) {
            jumps.addLast(rest);
        }
        jumpedMs = jumps.stream().mapToLong(Jump::sizeMs).sum();
        warnings.accept("The wall clock jumped " + (sizeMs < 0 ? "back" : "forward") + " by "
                + DurationText.describe(Math.abs(sizeMs)) + ". "
                + (jumpedMs > 0 ? describeIgnored(jumpedMs) : "Retention and expiration use the new time.")
                + " In a cluster, the median of the nodes' clocks takes precedence.");
    }

    /** Explains to an operator that this much time is being ignored, and what to do about it. */
    static String describeIgnored(long ignoredMs) {
        return "Retention and expiration are " + DurationText.describe(ignoredMs)
                + " behind the wall clock, because each"
                + " forward jump is ignored for " + DISTRUST_HOURS + " hours. If the clock is correct, restarting the"
                + " node accepts it immediately. If the clock is wrong, correct it before restarting the node.";
    }

    @Override
    public long expiryMillis() {
        return clock.epochMillis() - ignoredJumpMs();
    }

    @Override
    public long ignoredJumpMs() {
        long uncheckedMs = offsetMs() - lastOffsetMs;
        long ignoredMs = jumpedMs + (isLarge(uncheckedMs) ? uncheckedMs : 0);
        return ignoredMs > MAX_TRUSTED_JUMP_MS ? ignoredMs : 0;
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
