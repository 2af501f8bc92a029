package dev.seedlog.server.service;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupMachine;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.replica.PartitionLookup;
import dev.seedlog.replica.Replicas;
import dev.seedlog.server.txn.ProducerIdBlocks;
import dev.seedlog.txn.TransactionMachine;
import dev.seedlog.txn.TransactionRecord;

/**
 * The objects that the handlers of a shard share: those of its partitions, groups and transactions.
 *
 * @param env the shard's environment
 * @param metadata the committed metadata
 * @param replicas the replicas of this shard
 * @param partitions finds the leader of a partition
 * @param groups the group coordinators
 * @param transactions the transaction coordinators
 * @param producerIds ids for producers without transactions
 * @param verifier verifies transactions before the first batch in a partition
 */
public record ShardTools(ShardEnv env, MetadataView metadata, Replicas replicas, PartitionLookup partitions,
                         CoordinatorRuntime<GroupRecord, GroupMachine> groups,
                         CoordinatorRuntime<TransactionRecord, TransactionMachine> transactions,
                         ProducerIdBlocks producerIds, TransactionVerifier verifier) {
}
