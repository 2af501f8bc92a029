package dev.seedlog.controller.plan;

/**
 * A broker's state as input to the reassignment planner.
 *
 * @param rack the broker's rack; empty if no rack is configured
 * @param usedBytes the broker's used disk space, including files other than logs
 * @param maxBytes the upper limit for {@code usedBytes}; {@link #UNKNOWN_BYTES} if the broker has reported no disks
 */
public record BrokerCapacity(int id, String rack, Availability availability, long maxReplicas, long usedBytes,
        long maxBytes) {
    /** A limit that no plan reaches. */
    public static final long UNKNOWN_BYTES = Long.MAX_VALUE / 2;

    /** A broker that has replicas, but no registration. */
    public static BrokerCapacity unregistered(int id, Availability availability) {
        return new BrokerCapacity(id, "", availability, 0, 0, UNKNOWN_BYTES);
    }
}
