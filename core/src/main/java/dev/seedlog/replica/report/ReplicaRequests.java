package dev.seedlog.replica.report;

import dev.seedlog.machine.Reply;
import dev.seedlog.wire.message.AlterPartitionRequest;
import dev.seedlog.wire.message.AlterPartitionResponse;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import dev.seedlog.wire.message.AssignReplicasToDirsResponse;
import java.util.List;

/**
 * Sends requests about replicas to the active controller. Each response callback is invoked exactly once, possibly with
 * an error that leaves the outcome unknown.
 */
public interface ReplicaRequests {

    /** Sends AlterPartition. */
    void alterPartition(AlterPartitionRequest request, Reply<AlterPartitionResponse> reply);

    /** Sets the brokers that heartbeats report as unreachable from this shard. */
    default void reportUnreachable(List<Integer> brokerIds) {
    }

    /** Makes heartbeats confirm that this broker has connected to another broker's current process. */
    default void reportReached(int brokerId, long brokerEpoch) {
    }

    /** Sends AssignReplicasToDirs. */
    void assignDirectories(AssignReplicasToDirsRequest request, Reply<AssignReplicasToDirsResponse> reply);
}
