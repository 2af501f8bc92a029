package dev.seedlog.metadata;

import java.util.Arrays;
import java.util.Locale;

/**
 * Why the balancer reassigns a partition, from most to least urgent. The metadata stores the ids, so constants can be
 * renamed or reordered, but an id must never change or be reused.
 */
public enum ReassignmentReason {
    /** An operator has chosen the replicas. */
    REQUESTED(0),
    REPLICATION_FACTOR(1),
    /** A broker is decommissioned or dead. */
    EVACUATION(2),
    RACKS(3),
    /** A broker's disks are above their limit. */
    DISK(4),
    REPLICA_COUNT(5),
    BYTES(6),
    LEADERS(7);

    private final int id;

    ReassignmentReason(int id) {
        this.id = id;
    }

    int id() {
        return id;
    }

    static ReassignmentReason fromId(int id) {
        return Arrays.stream(values()).filter(reason -> reason.id == id).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown reassignment reason " + id));
    }

    /** The name in lower case, with blanks. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
