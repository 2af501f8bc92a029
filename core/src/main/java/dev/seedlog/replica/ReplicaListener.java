package dev.seedlog.replica;

import dev.seedlog.log.PartitionLog;

/** Receives lifecycle events for the logs of a shard's leaders and followers. */
public interface ReplicaListener {
    ReplicaListener NONE = new ReplicaListener() {
    };

    /** Called when the replica's log is opened or reconfigured. */
    default void onConfigured(Replica replica) {
    }

    /** The log is about to be deleted. */
    default void onDeleted(PartitionLog log) {
    }
}
