package dev.seedlog.metadata.storage;

import dev.seedlog.base.Uuid;
import java.util.List;

/**
 * The capacity of one of a broker's file systems, and the placement rule on which brokers and the balancer agree.
 *
 * <p>The broker chooses the disk for a new replica, but only the controller knows the replica's size. The broker
 * therefore promises to choose a disk that has nearly as much <i>headroom</i> (space below the disk usage limit) as its
 * best disk. The balancer starts a reassignment only if that much headroom is enough for the replica and for all of the
 * broker's unfinished copies. For example, with 100 GB and 20 GB of headroom, the balancer can rely on 90 GB. It starts
 * two copies of 40 GB, and a third replica waits.
 *
 * @param directories the ids of the log directories on the file system
 * @param headroomBytes the current headroom; negative if the disk is above the limit
 * @param deletedBytes the space that deleted logs still occupy
 * @param incomingBytes the bytes that log directory moves have yet to copy to the disk
 */
public record DiskCapacity(List<Uuid> directories, long headroomBytes, long deletedBytes, long incomingBytes) {
    private static final int PERCENT = 100;
    /** The tolerance lets a broker spread replicas over disks whose usage is similar. */
    private static final int TOLERANCE_DIVISOR = 10;

    /** The usage limit of a disk, given {@code seedlog.balancer.max.disk.percent}. */
    public static long maxBytes(long totalBytes, int percent) {
        return (long) ((double) totalBytes * percent / PERCENT);
    }

    /** The least headroom of any disk that a broker may choose, given the headroom of its best disk. */
    public static long guaranteedBytes(long bestHeadroomBytes) {
        return bestHeadroomBytes - Math.abs(bestHeadroomBytes) / TOLERANCE_DIVISOR;
    }

    /** The headroom after the pending deletions and copies have finished. */
    public long futureHeadroomBytes() {
        return headroomBytes + deletedBytes - incomingBytes;
    }
}
