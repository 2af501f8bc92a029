package dev.seedlog.controller.call;

import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.wire.extension.BalancerRequestField;
import dev.seedlog.wire.message.AlterPartitionReassignmentsResponse;
import dev.seedlog.wire.message.ListPartitionReassignmentsResponse;

/**
 * Handles balancer requests, which arrive as tagged fields in AlterPartitionReassignments and
 * ListPartitionReassignments.
 */
public interface BalancerRequests {
    /**
     * Plans a request, and with {@code isExecuted} records its goal. The response may be deferred.
     *
     * @throws dev.seedlog.machine.RejectedException if the request is invalid
     */
    Decision<MetadataRecord, AlterPartitionReassignmentsResponse> submit(BalancerRequestField request,
            DecisionPoint at);

    /** Describes the balancer's work. */
    Decision<MetadataRecord, ListPartitionReassignmentsResponse> describe(DecisionPoint at);
}
