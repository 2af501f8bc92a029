package dev.seedlog.controller.plan;

/**
 * A broker as the planner sees it.
 *
 * @param rack empty if the broker has none
 * @param usedBytes the used space of its disks, by logs and by other files
 * @param maxBytes the limit of {@code usedBytes}; {@link #UNKNOWN_BYTES} if the broker has reported no disks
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
