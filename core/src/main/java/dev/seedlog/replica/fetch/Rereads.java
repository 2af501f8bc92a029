package dev.seedlog.replica.fetch;

import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Schedules another read for a waiting fetch when one of its partitions changes. After the first few changes, all
 * changes in an event loop iteration are coalesced into one read. Each read covers all of the fetch's partitions, so
 * the work would otherwise be quadratic in the number of partitions.
 */
final class Rereads {
    /** Most fetches are complete after an append and the advance of the high watermark. */
    private static final int IMMEDIATE_READS = 3;

    private final Timers timers;
    private final Runnable read;
    private int immediateReads;
    /** Null until a read is deferred. */
    private @Nullable Timer next;

    Rereads(Timers timers, Runnable read) {
        this.timers = timers;
        this.read = read;
    }

    /** Reads immediately, or in the next event loop iteration. */
    void request() {
        if (immediateReads < IMMEDIATE_READS) {
            immediateReads++;
            read.run();
            return;
        }
        if (next == null) {
            next = timers.create("fetch again", read);
        }
        if (!next.armed()) {
            next.startIn(0);
        }
    }

    /** Cancels a deferred read. */
    void stop() {
        if (next != null) {
            next.stop();
        }
    }
}
