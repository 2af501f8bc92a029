package dev.seedlog.replica;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a replica is doing, and why it is not the leader. {@link LeaderEligibility} derives the state from the metadata
 * and the local log, so any state can follow any other. Operators see the labels in {@code seedlog status}, in log
 * messages and in metrics.
 */
public enum ReplicaState {
    /** The log has not been opened or created yet, or the replica is between two roles. */
    OPENING("opening", Role.NONE),
    /** The log is, or may be, in a log directory that has failed. */
    DIRECTORY_OFFLINE("directory-offline", Role.OFFLINE),
    /** The log exists, but the broker failed to load it. */
    LOAD_FAILED("load-failed", Role.OFFLINE),
    /** The log directory in the metadata is not among the broker's directories, and may just be unmounted. */
    DIRECTORY_MISSING("directory-missing", Role.OFFLINE),
    /** The log was quarantined because of possibly outdated metadata, and may be the only copy. */
    LOG_QUARANTINED("log-quarantined", Role.OFFLINE),
    /** The log has disappeared, and the controller must learn that before an empty log is created. */
    LOG_MISSING("log-missing", Role.OFFLINE),
    /** The log has lost records. It waits for another leader, or for a comparison of the replicas' logs. */
    RECORDS_LOST("records-lost", Role.NONE),
    /** The controller is collecting the replicas' log ends to choose a leader. */
    COMPARING_LOGS("comparing-logs", Role.FOLLOWER),
    /** The log directory is too full to replicate or to repair the log. */
    LOW_DISK_SPACE("low-disk-space", Role.FOLLOWER),
    /** A follower has corrupt, missing or outdated records, which it fetches again. */
    REPAIRING("repairing", Role.FOLLOWER),
    /** A follower is not in the ISR. */
    OUT_OF_SYNC("out-of-sync", Role.FOLLOWER),
    /** An in-sync follower, which the controller may elect. */
    FOLLOWER("follower", Role.FOLLOWER),
    /** Elected, but the log has a later leader epoch than the metadata. Leading would truncate those records. */
    AHEAD_OF_METADATA("ahead-of-metadata", Role.NONE),
    /** Elected, but a truncation must become durable before the log gets new records. */
    TRUNCATING("truncating", Role.ELECTED),
    /** Elected, but recovery has cut off a tail that another ISR or ELR member may have. */
    CHECKING_LOG_END("checking-log-end", Role.ELECTED),
    /** Elected, but the log is corrupt, so the replica asks the controller to elect another ISR member. */
    RESIGNING("resigning", Role.ELECTED),
    /** Elected, but the object store may have records that the log is missing. */
    CHECKING_OBJECT_STORE("checking-object-store", Role.ELECTED),
    /** Leads with a corrupt log, because no other replica has taken over. */
    CORRUPT_LEADER("corrupt-leader", Role.LEADER),
    /** The replica is the leader. */
    LEADER("leader", Role.LEADER),
    /** The replica was removed, or the broker is shutting down. */
    STOPPED("stopped", Role.NONE);

    /** How a replica behaves in a state. */
    enum Role {
        /** Serves nothing. Clients get KAFKA_STORAGE_ERROR. */
        OFFLINE,
        /** Serves nothing. Clients get NOT_LEADER_OR_FOLLOWER. */
        NONE,
        /** Replicates the log if the partition has a leader, and serves consumers while in the ISR. */
        FOLLOWER,
        /** Like NONE, but starts to lead without another metadata change once it is ready. */
        ELECTED,
        /** Serves producers, consumers and followers. */
        LEADER
    }

    private final String label;
    private final Role role;

    ReplicaState(String label, Role role) {
        this.label = label;
        this.role = role;
    }

    /** The state with a label; null if the label is from another Seedlog version. */
    public static @Nullable ReplicaState ofLabel(String label) {
        return Arrays.stream(values()).filter(state -> state.label.equals(label)).findFirst().orElse(null);
    }

    /** The name on the wire and in operator-facing output. It must not change between releases. */
    public String label() {
        return label;
    }

    Role role() {
        return role;
    }

    /** Whether healthy replicas also pass through this state, for example during a restart or an election. */
    public boolean isRoutine() {
        return switch (this) {
            case OPENING, OUT_OF_SYNC, FOLLOWER, TRUNCATING, CHECKING_OBJECT_STORE, LEADER, STOPPED -> true;
            default -> false;
        };
    }
}
