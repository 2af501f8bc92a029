package dev.seedlog.replica;

import dev.seedlog.replica.storage.LogDirectories;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rule that decides whether a replica leads, and otherwise names what blocks it.
 *
 * <p>Being elected is not enough to lead safely. The controller's ISR and ELR say which replicas <i>had</i> every
 * acknowledged record, but only the broker can see that its disk has since lost or corrupted some records. If such a
 * replica led, its followers would truncate their intact copies. Many classes detect these conditions, but they only
 * supply {@link Fact}s. This pure function makes the decision, and {@link ReplicaRoles} carries it out. The first
 * matching row applies:
 *
 * <table>
 * <caption>The state of a replica</caption>
 * <tr><th>facts</th><th>state</th></tr>
 * <tr><td>DIRECTORY_OFFLINE</td><td>DIRECTORY_OFFLINE</td></tr>
 * <tr><td>LOAD_FAILED</td><td>LOAD_FAILED</td></tr>
 * <tr><td>DIRECTORY_MISSING</td><td>DIRECTORY_MISSING</td></tr>
 * <tr><td>LOG_QUARANTINED</td><td>LOG_QUARANTINED</td></tr>
 * <tr><td>LOG_MISSING</td><td>LOG_MISSING</td></tr>
 * <tr><td>LOSS_UNRECORDED</td><td>RECORDS_LOST</td></tr>
 * <tr><td>LOSS_RECORDED, ELECTED</td><td>RECORDS_LOST</td></tr>
 * <tr><td>LOSS_RECORDED, not FOLLOWING_IN_ELR</td><td>RECORDS_LOST</td></tr>
 * <tr><td>not ELECTED, NEEDS_COMPARISON</td><td>COMPARING_LOGS</td></tr>
 * <tr><td>not ELECTED, LOW_DISK_SPACE, not IN_ISR</td><td>LOW_DISK_SPACE</td></tr>
 * <tr><td>not ELECTED, CORRUPT</td><td>REPAIRING</td></tr>
 * <tr><td>not ELECTED, not IN_ISR</td><td>OUT_OF_SYNC</td></tr>
 * <tr><td>not ELECTED</td><td>FOLLOWER</td></tr>
 * <tr><td>not LEADING, AHEAD_OF_METADATA</td><td>AHEAD_OF_METADATA</td></tr>
 * <tr><td>not LEADING, TRUNCATING</td><td>TRUNCATING</td></tr>
 * <tr><td>not LEADING, END_UNVERIFIED</td><td>CHECKING_LOG_END</td></tr>
 * <tr><td>not LEADING, CORRUPT, CAN_RESIGN</td><td>RESIGNING</td></tr>
 * <tr><td>not LEADING, not OBJECT_STORE_CHECKED</td><td>CHECKING_OBJECT_STORE</td></tr>
 * <tr><td>CORRUPT</td><td>CORRUPT_LEADER</td></tr>
 * <tr><td>ELECTED</td><td>LEADER</td></tr>
 * </table>
 *
 * <p>For example, the last ISR member is elected although a batch in its log is corrupt. It cannot resign, so it leads
 * and serves all other records. Had it lost the end of its log instead, it would not lead until the controller has
 * compared the replicas' logs. {@code specs/reference/fault-model.md} also describes the controller's part.
 */
final class LeaderEligibility {

    /**
     * Something that is known about a replica. The class in parentheses detects it; other facts are in the metadata.
     */
    enum Fact {
        /** The log's directory has failed, or a failed directory may contain the log ({@link LogDirectories}). */
        DIRECTORY_OFFLINE,
        /** The log's files exist, but were not loaded ({@code RecoveredLogs}). */
        LOAD_FAILED,
        /** The assigned directory is absent, and its loss is not confirmed ({@link MissingDirectories}). */
        DIRECTORY_MISSING,
        /** A quarantined log may be the only copy ({@link QuarantinedLogGuard}). */
        LOG_QUARANTINED,
        /** There is no log, but the controller still relies on the log ({@link IncompleteReplicas}). */
        LOG_MISSING,
        /** The log has lost records, and the metadata does not say so yet ({@link IncompleteReplicas}). */
        LOSS_UNRECORDED,
        /** The metadata marks the replica as having lost records. */
        LOSS_RECORDED,
        /**
         * The replica is in the ELR, and another replica leads. A Kafka controller leaves a replica that has lost
         * records in the ELR, so the replica stays marked as incomplete until it has caught up.
         */
        FOLLOWING_IN_ELR,
        /** The metadata names this replica as the leader. */
        ELECTED,
        IN_ISR,
        /** The partition has no leader until the controller has compared the replicas' logs. */
        NEEDS_COMPARISON,
        /** The log directory has less free space than its reserve ({@code DiskSpaceMonitor}). */
        LOW_DISK_SPACE,
        /** The log has corrupt, missing or outdated ranges ({@code CorruptRanges}). */
        CORRUPT,
        /** Another ISR member can take over, and the controller accepts resignations ({@code ReplicaRepair}). */
        CAN_RESIGN,
        /** The replica has already started to lead. */
        LEADING,
        /** The log ends with batches from a later leader epoch than the metadata has ({@link ReplicaFacts}). */
        AHEAD_OF_METADATA,
        /** A truncation is not durable yet ({@code PartitionLog}). */
        TRUNCATING,
        /** Recovery has cut off a tail that other replicas may have ({@code LogEndChecks}). */
        END_UNVERIFIED,
        /** The topic is not tiered, or the log has caught up with the object store ({@code LeaderCatchUp}). */
        OBJECT_STORE_CHECKED
    }

    private LeaderEligibility() {
    }

    /** Applies the table in the class comment. */
    static ReplicaState stateOf(Set<Fact> facts) {
        ReplicaState withoutLog = stateWithoutLog(facts);
        if (withoutLog != null) {
            return withoutLog;
        }
        boolean isElected = facts.contains(Fact.ELECTED);
        boolean waitsAfterLoss =
                facts.contains(Fact.LOSS_RECORDED) && (isElected || !facts.contains(Fact.FOLLOWING_IN_ELR));
        if (facts.contains(Fact.LOSS_UNRECORDED) || waitsAfterLoss) {
            return ReplicaState.RECORDS_LOST;
        }
        return isElected ? electedState(facts) : followerState(facts);
    }

    private static @Nullable ReplicaState stateWithoutLog(Set<Fact> facts) {
        if (facts.contains(Fact.DIRECTORY_OFFLINE)) {
            return ReplicaState.DIRECTORY_OFFLINE;
        } else if (facts.contains(Fact.LOAD_FAILED)) {
            return ReplicaState.LOAD_FAILED;
        } else if (facts.contains(Fact.DIRECTORY_MISSING)) {
            return ReplicaState.DIRECTORY_MISSING;
        } else if (facts.contains(Fact.LOG_QUARANTINED)) {
            return ReplicaState.LOG_QUARANTINED;
        }
        return facts.contains(Fact.LOG_MISSING) ? ReplicaState.LOG_MISSING : null;
    }

    private static ReplicaState followerState(Set<Fact> facts) {
        if (facts.contains(Fact.NEEDS_COMPARISON)) {
            return ReplicaState.COMPARING_LOGS;
        } else if (facts.contains(Fact.LOW_DISK_SPACE) && !facts.contains(Fact.IN_ISR)) {
            return ReplicaState.LOW_DISK_SPACE;
        } else if (facts.contains(Fact.CORRUPT)) {
            return ReplicaState.REPAIRING;
        }
        return facts.contains(Fact.IN_ISR) ? ReplicaState.FOLLOWER : ReplicaState.OUT_OF_SYNC;
    }

    private static ReplicaState electedState(Set<Fact> facts) {
        if (!facts.contains(Fact.LEADING)) {
            if (facts.contains(Fact.AHEAD_OF_METADATA)) {
                return ReplicaState.AHEAD_OF_METADATA;
            } else if (facts.contains(Fact.TRUNCATING)) {
                return ReplicaState.TRUNCATING;
            } else if (facts.contains(Fact.END_UNVERIFIED)) {
                return ReplicaState.CHECKING_LOG_END;
            } else if (facts.contains(Fact.CORRUPT) && facts.contains(Fact.CAN_RESIGN)) {
                return ReplicaState.RESIGNING;
            } else if (!facts.contains(Fact.OBJECT_STORE_CHECKED)) {
                return ReplicaState.CHECKING_OBJECT_STORE;
            }
        }
        return facts.contains(Fact.CORRUPT) ? ReplicaState.CORRUPT_LEADER : ReplicaState.LEADER;
    }
}
