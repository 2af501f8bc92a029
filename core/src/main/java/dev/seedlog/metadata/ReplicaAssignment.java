package dev.seedlog.metadata;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.wire.IntList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A partition's replicas, including any reassignment in progress (KIP-455).
 *
 * @param replicas the broker ids, preferred leader first; during a reassignment, old and new replicas
 * @param directories the directory of each replica, in the same order
 * @param removing the replicas to remove
 * @param adding the replicas to add
 */
public record ReplicaAssignment(IntList replicas, List<Uuid> directories, IntList removing, IntList adding) {

    /** An assignment without a reassignment. */
    public static ReplicaAssignment of(IntList replicas, List<Uuid> directories) {
        return new ReplicaAssignment(replicas, directories, IntList.empty(), IntList.empty());
    }

    /** Validates the sizes and normalizes missing directories. */
    public ReplicaAssignment {
        boolean noneSet = true;
        for (Uuid directory : directories) {
            noneSet &= directory.equals(DirectoryIds.MIGRATING);
        }
        if (noneSet) {
            directories = DirectoryIds.allMigrating(replicas.size());
        } else if (directories.size() != replicas.size()) {
            throw new IllegalArgumentException(replicas.size() + " replicas have " + directories.size()
                    + " directories");
        } else {
            directories = List.copyOf(directories);
        }
    }

    /** The directory of a broker's replica. */
    public @Nullable Uuid directory(int brokerId) {
        for (int i = 0; i < replicas.size(); i++) {
            if (replicas.getInt(i) == brokerId) {
                return directories.get(i);
            }
        }
        return null;
    }

    /** The replicas that remain when the reassignment is complete. */
    public IntList target() {
        return removing.isEmpty() ? replicas
                : IntList.of(replicas.stream().filter(id -> !removing.containsInt(id)).mapToInt(id -> id).toArray());
    }

    /** The number of replicas, without those that a reassignment is still adding. */
    public int replicationFactor() {
        return replicas.size() - adding.size();
    }

    /** Whether a reassignment is in progress. */
    public boolean isChanging() {
        return !removing.isEmpty() || !adding.isEmpty();
    }

    /**
     * Whether a reassignment is in progress and enough target replicas are in sync to complete it. All added target
     * replicas must be in sync. A reassignment that lowers the replication factor waits for every target replica, and
     * no replica is removed if that would leave the ISR below its minimum size.
     *
     * @param minIsr the topic's {@code min.insync.replicas}; a value above the target's size means all target replicas
     */
    public boolean isReadyToComplete(List<Integer> isr, MinIsr minIsr) {
        if (!isChanging()) {
            return false;
        }
        IntList target = target();
        int required = 1;
        if (!removing.isEmpty()) {
            required = adding.size() < removing.size() ? target.size()
                    : Math.min(minIsr.forReplicas(target.size()), target.size());
        }
        return target.stream().filter(isr::contains).count() >= Math.max(1, required)
                && target.stream().filter(adding::containsInt).allMatch(isr::contains);
    }

    /**
     * The ISR size that acks=all writes need: {@code min.insync.replicas}, limited to the replication factor before any
     * reassignment in progress. Kafka also counts the replicas being added, and so rejects writes until they catch up.
     */
    public int effectiveMinIsr(int minIsr) {
        return Math.min(minIsr, Math.max(1, replicationFactor()));
    }
}
