package dev.seedlog.env;

import dev.seedlog.base.HeapShare;
import dev.seedlog.base.Nanos;

/**
 * Memory that one piece of work borrows from the whole node, because its record is too large for its shard's budgets.
 * So the largest record depends on the heap, and not on the number of shards.
 *
 * <p>All loans share {@link HeapShare#LARGE_RECORDS}, as far as stored state and clients leave it unused. Work needs
 * more memory as it proceeds: a frame of 100 MB is copied, decompressed and compressed again. So new requests may fill
 * only a third, and stored records two thirds. The rest lets begun work finish. A loan may exceed its part if all
 * others are small.
 *
 * <p>No queue spans the shards, so work that is denied tries again after {@link #RETRY_NANOS}.
 */
public final class HeapLoan {
    /** The wait after a denial. */
    public static final long RETRY_NANOS = Nanos.ofMillis(50);
    private static final int MINOR_PART = 8;

    private final Shards shards;
    private long bytes;

    /** The work that needs the memory. */
    public enum Purpose {
        /** A request that is yet to be received. */
        REQUEST,
        /** A batch that a log has already. As the only loan it is never denied, or its log would be stuck. */
        STORED_BATCH,
        /** A further step for a batch that is in memory. */
        NEXT_STEP,
        /** Memory that is allocated already. One such loan may exceed the limit. */
        IN_USE
    }

    /** An empty loan. */
    public HeapLoan(Shards shards) {
        this.shards = shards;
    }

    public long bytes() {
        return bytes;
    }

    /** The limit of all loans beside the present state, if clients use nothing. Waiting for more is useless. */
    public long maxBytes() {
        return limitBeside(0);
    }

    private long limitBeside(long clientBytes) {
        return Math.min(HeapShare.LARGE_RECORDS.of(shards.memoryBytes()),
                HeapShare.bytesBesideState(shards.memoryBytes(), shards.addTo(NodeTotal.STATE, 0)) - clientBytes);
    }

    /** Raises the loan to at least this size. Returns false, and changes nothing, if the node has no room now. */
    public boolean tryRaiseTo(long wantedBytes, Purpose purpose) {
        long moreBytes = wantedBytes - bytes;
        if (moreBytes <= 0) {
            return true;
        }
        long limitBytes = limitBeside(shards.addTo(NodeTotal.CLIENTS, 0));
        // Adds first, so that two shards cannot both get the last bytes.
        long totalBytes = shards.addTo(NodeTotal.LOANS, moreBytes);
        // Frames that wait may have borrowed a buffer for their first bytes, and must not block each other.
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
            shards.addTo(NodeTotal.LOANS, -moreBytes);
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
            shards.addTo(NodeTotal.LOANS, keptBytes - bytes);
            bytes = keptBytes;
        }
    }
}
