package dev.seedlog.log.file;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Disk;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.SpareDescriptor;
import dev.seedlog.env.Timer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a shard free up file descriptors when the process runs out, by closing log files or by releasing one of a few
 * spare descriptors held for this purpose.
 *
 * <p>A released spare is reacquired as soon as a descriptor becomes available, before other code in the process can
 * take it.
 */
final class DescriptorReserve {
    private static final Logger LOG = LoggerFactory.getLogger(DescriptorReserve.class);
    private static final long RETRY_NANOS = Nanos.ofMillis(20);
    private static final int MIN_SPARES = 6;
    private static final int MAX_SPARES = 32;
    private static final int SPARES_PART = 256;

    private final Disk disk;
    private final Clock clock;
    private final Timer nextRetry;
    private final int wantedSpares;
    private final ArrayDeque<SpareDescriptor> spares = new ArrayDeque<>();
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>(0);
    private final List<BooleanSupplier> pools = new ArrayList<>();
    private final RepeatedEvents warnings = new RepeatedEvents(LOG::warn);

    /**
     * @param descriptors the file descriptor limit for the entire node
     */
    DescriptorReserve(ShardEnv env, long descriptors) {
        this.disk = env.disk();
        this.clock = env.clock();
        this.nextRetry = env.timers().create("descriptor retry", this::retry);
        this.wantedSpares =
                (int) Math.max(MIN_SPARES, Math.min(MAX_SPARES, descriptors / SPARES_PART / env.shards().count()));
        refill();
    }

    void addPool(BooleanSupplier closeFiles) {
        pools.add(closeFiles);
    }

    /** Returns whether a file was closed. */
    boolean closeFiles() {
        warnings.add(clock.nanoTime(), "The process has no file descriptor left",
                ": closing log files. Raise its limit (ulimit -n), or lower seedlog.max.open.files.");
        boolean closedAny = false;
        for (BooleanSupplier pool : pools) {
            closedAny |= pool.getAsBoolean();
        }
        if (closedAny) {
            refill();
        }
        return closedAny;
    }

    /** Returns whether there was a spare descriptor. */
    boolean releaseSpare() {
        if (spares.isEmpty()) {
            return false;
        }
        spares.remove().release();
        nextRetry.startIn(0);
        return true;
    }

    /** Reacquires as many of the released spare descriptors as possible. */
    void refill() {
        while (spares.size() < wantedSpares) {
            SpareDescriptor spare = disk.tryHoldDescriptor();
            if (spare == null) {
                return;
            }
            spares.add(spare);
        }
    }

    /** Schedules a retry of work that failed because no file descriptor was available. */
    void await(Runnable work) {
        waiting.add(work);
        scheduleRetry();
    }

    private void retry() {
        refill();
        // If no descriptor is free, retry just one operation. That is enough to trigger closing more files.
        for (int left = hasFreeDescriptor() ? waiting.size() : Math.min(1, waiting.size()); left > 0; left--) {
            waiting.remove().run();
        }
        scheduleRetry();
    }

    private boolean hasFreeDescriptor() {
        SpareDescriptor free = disk.tryHoldDescriptor();
        if (free != null) {
            free.release();
        }
        return free != null;
    }

    private void scheduleRetry() {
        if ((spares.size() < wantedSpares || !waiting.isEmpty()) && !nextRetry.armed()) {
            nextRetry.startIn(RETRY_NANOS);
        }
    }
}
