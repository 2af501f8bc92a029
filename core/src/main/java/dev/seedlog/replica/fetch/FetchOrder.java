package dev.seedlog.replica.fetch;

/**
 * The order in which partitions get the room of a response.
 *
 * <p>A follower that catches up joins the ISRs one by one. In a plain rotation, each produce to those partitions would
 * wait until all others have had a turn: a gigabyte for 1,000 partitions. So every second fetch of a follower prefers
 * them. The other fetches do not, because a large batch of the backlog is only sent when it comes first.
 */
public enum FetchOrder {
    /** The partition that has waited longest for records comes first (KIP-227). */
    ROTATION,
    /** The partitions whose ISR has the follower come before the others. Both kinds rotate. */
    IN_SYNC_FIRST;

    int compare(FetchedPartition one, FetchedPartition other) {
        if (this == IN_SYNC_FIRST && one.isReaderInSync() != other.isReaderInSync()) {
            return one.isReaderInSync() ? -1 : 1;
        }
        return Long.compare(one.requested().place(), other.requested().place());
    }
}
