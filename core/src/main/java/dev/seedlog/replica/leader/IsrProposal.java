package dev.seedlog.replica.leader;

import dev.seedlog.base.Uuid;
import dev.seedlog.wire.message.AlterPartitionRequest.BrokerState;
import java.util.List;

/**
 * An ISR change for AlterPartition (KIP-497).
 *
 * @param leaderEpoch the leader epoch
 * @param partitionEpoch the partition epoch that the change is based on; the controller rejects the change if this
 *     epoch is stale
 * @param isr the members with their broker epochs (KIP-903)
 * @param response receives the result, once
 */
public record IsrProposal(Uuid topicId, int partition, int leaderEpoch, int partitionEpoch, List<BrokerState> isr,
        IsrResponse response) {
}
