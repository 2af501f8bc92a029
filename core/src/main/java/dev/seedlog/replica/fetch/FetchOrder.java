package dev.seedlog.replica.fetch;

/**
 * The order in which partitions fill a size-limited fetch response.
 *
 * <p>A follower that is catching up rejoins the ISRs one partition at a time, so its fetches mix in-sync and lagging
 * partitions. With plain round-robin order, each acks=all write to an in-sync partition would wait until every lagging
 * partition had been served: a gigabyte of data for 1,000 partitions at 1 MiB each. Every second follower fetch
 * therefore serves the in-sync partitions first. The other fetches use round-robin order, because a lagging partition's
 * oversized batch is sent only if it comes first in the response.
 */
public enum FetchOrder {
    /** The order of the request, for a fetch without a session. The client may use the same order every time. */
    REQUEST,
    /** The partition that has waited longest for records comes first (KIP-227). */
    ROTATION,
    /** Partitions for which the follower is in the ISR come first. Each of the two groups is served round-robin. */
    IN_SYNC_FIRST;

    int compare(FetchedPartition one, FetchedPartition other) {
        if (this == IN_SYNC_FIRST && one.isSenderInSync() != other.isSenderInSync()) {
            return one.isSenderInSync() ? -1 : 1;
        }
        return Long.compare(one.requested().place(), other.requested().place());
    }
}
