package dev.seedlog.replica;

import dev.seedlog.log.PartitionLog;

/** Callbacks for the logs of a shard's replicas, in any role. */
interface ReplicaListener {
    ReplicaListener NONE = new ReplicaListener() {
    };

    /** The replica's log is new, or has got its configuration again. */
    default void onConfigured(Replica replica) {
    }

    /** The log is about to be deleted. */
    default void onDeleted(PartitionLog log) {
    }
}
