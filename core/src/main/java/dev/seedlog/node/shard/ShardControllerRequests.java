package dev.seedlog.node.shard;

import dev.seedlog.machine.Reply;
import dev.seedlog.replica.report.ReplicaRequests;
import dev.seedlog.wire.message.AllocateProducerIdsRequest;
import dev.seedlog.wire.message.AllocateProducerIdsResponse;

/** Sends requests to the active controller on behalf of a shard's partitions and coordinators. */
interface ShardControllerRequests extends ReplicaRequests {

    /** Requests a block of producer ids. */
    void allocateProducerIds(AllocateProducerIdsRequest request, Reply<AllocateProducerIdsResponse> reply);
}
