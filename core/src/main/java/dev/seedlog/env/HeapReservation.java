package dev.seedlog.env;

import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.Nanos;

/**
 * A reservation of node-wide memory for processing a record that is too large for its shard's memory budgets.
 * Reservations make the maximum record size depend on the heap size rather than on the number of shards.
 *
 * <p>All reservations come from {@link HeapBudget#LARGE_RECORDS}, and their total is also limited to the heap that
 * stored state (such as groups and producer ids) and client connections leave unused. An operation needs more memory as
 * it proceeds: a 100 MB frame is copied, decompressed and recompressed. New requests may therefore fill only one third
 * of the reservable memory, and batches read from a log only two thirds. The remainder allows operations in progress to
 * finish. A reservation may exceed its fraction if the total of all other reservations is small.
 *
 * <p>There is no wait queue across shards, so a caller whose reservation is denied retries after {@link #RETRY_NANOS}.
 */
public final class HeapReservation {
    /** The wait after a denial. */
    public static final long RETRY_NANOS = Nanos.ofMillis(50);
    private static final int MINOR_PART = 8;

    private final Shards shards;
    private long bytes;

    /** What the memory is needed for, which determines how much of the limit may be used. */
    public enum Purpose {
        /** A request that is yet to be received. */
        REQUEST,
        /** A batch already in a log. Always granted if it is the only reservation, or the log would be stuck. */
        STORED_BATCH,
        /** The next processing step for a batch that is already in memory. */
        NEXT_STEP,
        /** Memory that is already allocated. One such reservation may exceed the limit. */
        IN_USE
    }

    /** Creates an empty reservation. */
    public HeapReservation(Shards shards) {
        this.shards = shards;
    }

    public long bytes() {
        return bytes;
    }

    /**
     * The limit for all reservations, given the current stored state and no client memory use. There is no point in
     * waiting for a larger reservation.
     */
    public long maxBytes() {
        return limitBeside(0);
    }

    private long limitBeside(long clientBytes) {
        return Math.min(HeapBudget.LARGE_RECORDS.of(shards.memoryBytes()),
                HeapBudget.bytesBesideState(shards.memoryBytes(), shards.addTo(NodeTotal.STATE, 0)) - clientBytes);
    }

    /** Grows the reservation to at least this size. Returns false and changes nothing if the memory is unavailable. */
    public boolean tryRaiseTo(long wantedBytes, Purpose purpose) {
        long moreBytes = wantedBytes - bytes;
        if (moreBytes <= 0) {
            return true;
        }
        long limitBytes = limitBeside(shards.addTo(NodeTotal.CLIENTS, 0));
        // Adds first, so that two shards cannot both get the last bytes.
        long totalBytes = shards.addTo(NodeTotal.RESERVATIONS, moreBytes);
        // Waiting frames may have reserved a buffer for their first bytes, and must not block each other.
        boolean isAlone = totalBytes - wantedBytes <= Math.max(0, limitBytes / MINOR_PART);
        boolean isGranted = switch (purpose) {
            case REQUEST -> totalBytes <= (isAlone ? limitBytes : limitBytes / 3);
            case STORED_BATCH -> isAlone || totalBytes <= limitBytes / 3 * 2;
            case NEXT_STEP -> totalBytes <= limitBytes;
            case IN_USE -> totalBytes - moreBytes <= limitBytes;
        };
        if (isGranted) {
            bytes = wantedBytes;
        } else {
            shards.addTo(NodeTotal.RESERVATIONS, -moreBytes);
            shards.addTo(NodeTotal.DENIED, moreBytes);
        }
        return isGranted;
    }

    /** The sum of all denials on the node. A change shows that work waits for memory. */
    public long deniedBytes() {
        return shards.addTo(NodeTotal.DENIED, 0);
    }

    /** Returns the memory above this size. */
    public void lowerTo(long keptBytes) {
        if (keptBytes < bytes) {
            shards.addTo(NodeTotal.RESERVATIONS, keptBytes - bytes);
            bytes = keptBytes;
        }
    }
}
