package dev.seedlog.server.txn;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.machine.GroupStateMachine;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.pipeline.ShardOwnership;
import dev.seedlog.server.quota.QuotaClass;
import dev.seedlog.server.security.Permission;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.txn.TransactionStateMachine;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.AddOffsetsToTxnRequest;
import dev.seedlog.wire.message.AddOffsetsToTxnResponse;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest;
import dev.seedlog.wire.message.DescribeTransactionsRequest;
import dev.seedlog.wire.message.EndTxnRequest;
import dev.seedlog.wire.message.EndTxnResponse;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.ListTransactionsRequest;
import dev.seedlog.wire.message.ListTransactionsResponse;
import dev.seedlog.wire.message.WriteTxnMarkersRequest;
import org.jspecify.annotations.Nullable;

/**
 * Registers the producer id and transaction APIs. Transactional requests are routed to the transaction coordinator's
 * shard, except for WriteTxnMarkers, which goes to the shards that own the partitions.
 */
final class TransactionApis {

    private TransactionApis() {
    }

    static void register(ApiTable apis, BrokerShard shard,
            CoordinatorRuntime<TransactionRecord, TransactionStateMachine> transactions,
            CoordinatorRuntime<GroupRecord, GroupStateMachine> groups, ProducerIdBlocks producerIds) {
        apis.serve(Api.INIT_PRODUCER_ID, InitProducerIdRequest::read)
                .ownedByShard(TransactionApis::shardOfProducer)
                .needs(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, InitProducerIdRequest::transactionalId)
                .filteredBy(TransactionFilters.INIT_PRODUCER_ID)
                .failsWith(InitProducerIdHandler::failed)
                .handledBy(new InitProducerIdHandler(transactions, producerIds)::handle);
        apis.serve(Api.ADD_PARTITIONS_TO_TXN, AddPartitionsToTxnRequest::read)
                .ownedByShards(new AddPartitionsToTxnSplitter())
                .needs(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, TransactionApis::clusterIfBatched)
                .needs(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, TransactionApis::idIfSingle)
                .filteredBy(TransactionFilters.ADD_PARTITIONS)
                .exemptsFromQuotas(request -> !request.transactions().isEmpty())
                .failsWith(AddPartitionsToTxnHandler::failed)
                .handledBy(new AddPartitionsToTxnHandler(transactions, shard.metadata())::handle);
        apis.serve(Api.ADD_OFFSETS_TO_TXN, AddOffsetsToTxnRequest::read)
                .ownedByShard((request, shards) -> shards.ofTransactionalId(request.transactionalId()))
                .needs(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, AddOffsetsToTxnRequest::transactionalId)
                .needs(AclOperation.READ, ResourceType.GROUP, AddOffsetsToTxnRequest::groupId)
                .failsWithErrorCode(AddOffsetsToTxnResponse::ofError)
                .handledBy(new AddOffsetsToTxnHandler(transactions, groups)::handle);
        apis.serve(Api.END_TXN, EndTxnRequest::read)
                .ownedByShard((request, shards) -> shards.ofTransactionalId(request.transactionalId()))
                .needs(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, EndTxnRequest::transactionalId)
                .failsWithErrorCode(EndTxnResponse::ofError).handledBy(new EndTxnHandler(transactions)::handle);
        apis.serve(Api.WRITE_TXN_MARKERS, WriteTxnMarkersRequest::read)
                .ownedByShards(new WriteTxnMarkersSplitter())
                .needs(AclOperation.ALTER, ResourceType.CLUSTER).exceptNodes()
                .countsAs(QuotaClass.EXEMPT)
                .failsWith(WriteTxnMarkersHandler::failed)
                .handledBy(new WriteTxnMarkersHandler(shard.partitions(), groups, shard.env().timers(),
                        shard.env().probes())::handle);
        registerListing(apis, new TransactionAdminHandlers(transactions, shard.turnBudget(), shard.authorizer()));
    }

    private static void registerListing(ApiTable apis, TransactionAdminHandlers admin) {
        apis.serve(Api.DESCRIBE_TRANSACTIONS, DescribeTransactionsRequest::read)
                .ownedByShards(new DescribeTransactionsSplitter())
                .needs(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID).filteredBy(TransactionFilters.TOPICS)
                .failsWith(TransactionAdminHandlers::describeFailed).handledBy(admin::describe);
        apis.serve(Api.LIST_TRANSACTIONS, ListTransactionsRequest::read).versions(0, 2)
                .ownedByShards(new ListTransactionsSplitter())
                .filteredBy(TransactionFilters.LIST)
                .failsWithErrorCode(ListTransactionsResponse::ofError).handledBy(admin::list);
    }

    /** Any shard can allocate ids for producers without transactions. */
    private static int shardOfProducer(InitProducerIdRequest request, ShardOwnership shards) {
        return request.transactionalId() == null ? shards.self() : shards.ofTransactionalId(request.transactionalId());
    }

    /** Only brokers send several transactions in a request. */
    private static @Nullable String clusterIfBatched(AddPartitionsToTxnRequest request) {
        return request.transactions().isEmpty() ? null : Permission.CLUSTER_NAME;
    }

    private static @Nullable String idIfSingle(AddPartitionsToTxnRequest request) {
        return request.transactions().isEmpty() ? request.v3AndBelowTransactionalId() : null;
    }
}
