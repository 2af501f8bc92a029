package dev.seedlog.metadata;

import org.jspecify.annotations.Nullable;

/** The unusual partition states that the controller acts on or counts. A partition can be in several, or in none. */
public enum PartitionCondition {
    /** The partition has no leader. */
    OFFLINE,
    /** The preferred replica is not the leader. */
    IMBALANCED,
    /** A reassignment is in progress. */
    REASSIGNING,
    /** The ELR or the last known ELR is not empty (KIP-966). */
    HAS_ELR;

    /** Whether the partition exists and is in this state. */
    public boolean appliesTo(@Nullable PartitionImage partition) {
        return partition != null && switch (this) {
            case OFFLINE -> !partition.hasLeader();
            case IMBALANCED -> partition.leader() != partition.preferredLeader();
            case REASSIGNING -> partition.assignment().isChanging();
            case HAS_ELR -> !partition.elr().isEmpty() || !partition.lastKnownElr().isEmpty();
        };
    }
}
