package dev.seedlog.replica.fetch;

import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Schedules another read for a waiting fetch when one of its partitions changes. The read waits until all partitions
 * of the same write have reported their changes. Otherwise the first partition would complete the fetch, and the other
 * partitions would need another round trip.
 *
 * <p>After the first few reads, all changes in an event loop iteration are coalesced. Each read covers all of the
 * fetch's partitions, so the work would otherwise be quadratic in the number of partitions.
 */
final class Rereads {
    /**
     * The number of re-reads allowed before additional re-reads are deferred to the next event loop iteration. Most
     * fetches complete after one append and one high watermark advance.
     */
    private static final int IMMEDIATE_READS = 3;

    private final PartitionReader partitions;
    private final Timers timers;
    private final Runnable read;
    private int immediateReads;
    private boolean isQueued;
    /** Null until a read is deferred. */
    private @Nullable Timer next;

    Rereads(PartitionReader partitions, Timers timers, Runnable read) {
        this.partitions = partitions;
        this.timers = timers;
        this.read = read;
    }

    /** Reads in this event loop iteration or the next. */
    void request() {
        if (isQueued) {
            return;
        }
        if (immediateReads < IMMEDIATE_READS) {
            immediateReads++;
            isQueued = true;
            partitions.afterNotifications(this::readIfQueued);
            return;
        }
        if (next == null) {
            next = timers.create("fetch again", read);
        }
        if (!next.armed()) {
            next.startIn(0);
        }
    }

    private void readIfQueued() {
        if (isQueued) {
            isQueued = false;
            read.run();
        }
    }

    /** Cancels a deferred read. */
    void stop() {
        isQueued = false;
        if (next != null) {
            next.stop();
        }
    }
}
