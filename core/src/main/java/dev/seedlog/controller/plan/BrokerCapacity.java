package dev.seedlog.controller.plan;

import dev.seedlog.metadata.storage.DiskCapacity;
import java.util.List;

/**
 * A broker's state as input to the reassignment planner.
 *
 * @param rack the broker's rack; empty if no rack is configured
 * @param usedBytes the broker's used disk space, including files other than logs
 * @param maxBytes the upper limit for {@code usedBytes}; {@link #UNKNOWN_BYTES} if the broker has reported no disks
 * @param disks the individual disks; with fewer than two, only the totals apply
 */
public record BrokerCapacity(int id, String rack, Availability availability, long maxReplicas, long usedBytes,
        long maxBytes, List<DiskCapacity> disks) {
    /** The disk limit used when a broker's capacity is unknown. It is effectively unlimited. */
    public static final long UNKNOWN_BYTES = Long.MAX_VALUE / 2;

    /** A broker that has replicas, but no registration. */
    public static BrokerCapacity unregistered(int id, Availability availability) {
        return new BrokerCapacity(id, "", availability, 0, 0, UNKNOWN_BYTES, List.of());
    }

    /** Whether the broker can copy this many bytes now, whichever disks it chooses; see {@link DiskCapacity}. */
    public boolean canCopy(long bytes) {
        return usedBytes + bytes <= maxBytes
                && fitsOnDisks(bytes, disks.stream().mapToLong(DiskCapacity::headroomBytes).toArray());
    }

    /**
     * Whether the bytes fit on every disk that the broker may choose, allowing for incoming log directory moves.
     *
     * @param headroomBytes the current or planned headroom of each disk
     */
    boolean fitsOnDisks(long bytes, long[] headroomBytes) {
        if (headroomBytes.length < 2) {
            return true;
        }
        long bestBytes = Long.MIN_VALUE;
        for (long each : headroomBytes) {
            bestBytes = Math.max(bestBytes, each);
        }
        long minBytes = DiskCapacity.guaranteedBytes(bestBytes);
        for (int disk = 0; disk < headroomBytes.length; disk++) {
            if (headroomBytes[disk] >= minBytes && bytes > headroomBytes[disk] - disks.get(disk).incomingBytes()) {
                return false;
            }
        }
        return bytes <= minBytes;
    }
}
