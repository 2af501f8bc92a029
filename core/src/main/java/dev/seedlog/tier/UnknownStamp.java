package dev.seedlog.tier;

import dev.seedlog.base.Nanos;

/**
 * A stamp in the store that this shard's metadata lacks. Usually another broker has just put it, and its record is on
 * the way. The cluster is a clone only if the metadata keeps advancing without that record. Controllers append no-op
 * records, so the metadata of an idle cluster advances too (KIP-835).
 */
final class UnknownStamp {
    private static final long MAX_USUAL_LAG_NANOS = Nanos.ofSeconds(3);
    /** The first updates may have been sent before the stamp was reserved. */
    private static final int MIN_UPDATES = 4;

    private final long foundNanos;
    private int updates;

    UnknownStamp(long foundNanos) {
        this.foundNanos = foundNanos;
    }

    /** Counts an update of the metadata that has not changed the store's identity. */
    void onMetadata() {
        updates = Math.min(MIN_UPDATES, updates + 1);
    }

    boolean isOverdue(long nowNanos) {
        return nowNanos - foundNanos >= MAX_USUAL_LAG_NANOS;
    }

    boolean isOfAnotherHistory(long nowNanos) {
        return isOverdue(nowNanos) && updates == MIN_UPDATES;
    }
}
