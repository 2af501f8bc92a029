package dev.seedlog.metadata;

import java.util.Locale;

/**
 * Why the balancer reassigns a partition, from most to least urgent. The constant names are stored in the metadata and
 * sent to clients.
 */
public enum ReassignmentReason {
    /** An operator has chosen the replicas. */
    REQUESTED,
    REPLICATION_FACTOR,
    /** A broker is decommissioned or dead. */
    EVACUATION,
    RACKS,
    /** A broker's disks are above their limit. */
    DISK,
    REPLICA_COUNT,
    BYTES,
    LEADERS;

    /** The name in lower case, with blanks. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
