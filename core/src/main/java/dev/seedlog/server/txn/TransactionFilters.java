package dev.seedlog.server.txn;

import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.server.pipeline.AccessFilter;
import dev.seedlog.server.security.ClientAccess;
import dev.seedlog.server.security.Permission;
import dev.seedlog.server.service.ResponseFilter;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import dev.seedlog.wire.message.DescribeTransactionsRequest;
import dev.seedlog.wire.message.DescribeTransactionsResponse;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.ListTransactionsRequest;
import dev.seedlog.wire.message.ListTransactionsResponse;
import java.util.ArrayList;
import java.util.List;

/** Authorization filters for the producer id and transaction APIs. */
public final class TransactionFilters {

    /** A producer without transactions needs IDEMPOTENT_WRITE on the cluster, or WRITE on any topic (KIP-679). */
    public static final AccessFilter<InitProducerIdRequest> INIT_PRODUCER_ID =
            (context, request, access, next, failure) -> {
                if (request.transactionalId() != null || access.hasOnAny(AclOperation.WRITE, ResourceType.TOPIC)
                        || access.allows(AclOperation.IDEMPOTENT_WRITE, ResourceType.CLUSTER,
                                Permission.CLUSTER_NAME)) {
                    next.handle(context, request);
                } else {
                    context.respond(failure.of(request, context.version(), ErrorCode.CLUSTER_AUTHORIZATION_FAILED));
                }
            };

    /** WRITE on each topic that a client adds. Without it, none is added: the transaction would be partial. */
    public static final AccessFilter<AddPartitionsToTxnRequest> ADD_PARTITIONS =
            (context, request, access, next, failure) -> {
                List<AddPartitionsToTxnTopicResult> results = addedTopics(access, request);
                if (results.isEmpty()) {
                    next.handle(context, request);
                } else {
                    context.respond(AddPartitionsToTxnResponse.builder().resultsByTopicV3AndBelow(results).build());
                }
            };

    /** DESCRIBE on each transactional id. */
    public static final ResponseFilter<ListTransactionsRequest, ListTransactionsResponse> LIST =
            (access, response) -> response.toBuilder().transactionStates(response.transactionStates().stream()
                    .filter(transaction -> access.has(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID,
                            transaction.transactionalId()))
                    .toList()).build();

    /** DESCRIBE on each topic of a transaction. */
    public static final ResponseFilter<DescribeTransactionsRequest, DescribeTransactionsResponse> TOPICS =
            (access, response) -> response.toBuilder().transactionStates(response.transactionStates().stream()
                    .map(transaction -> transaction.toBuilder().topics(transaction.topics().stream()
                            .filter(topic -> access.has(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.topic()))
                            .toList()).build())
                    .toList()).build();

    private TransactionFilters() {
    }

    /** The errors of all topics; empty if all are allowed. */
    private static List<AddPartitionsToTxnTopicResult> addedTopics(ClientAccess access,
            AddPartitionsToTxnRequest request) {
        List<AddPartitionsToTxnTopicResult> results = new ArrayList<>();
        boolean denied = false;
        for (AddPartitionsToTxnTopic topic : request.v3AndBelowTopics()) {
            boolean allowed = access.allows(AclOperation.WRITE, ResourceType.TOPIC, topic.name());
            denied |= !allowed;
            short error = (allowed ? ErrorCode.OPERATION_NOT_ATTEMPTED : ErrorCode.TOPIC_AUTHORIZATION_FAILED).code();
            results.add(AddPartitionsToTxnTopicResult.builder().name(topic.name())
                    .resultsByPartition(topic.partitions().stream()
                            .map(partition -> AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult.builder()
                                    .partitionIndex(partition).partitionErrorCode(error).build())
                            .toList())
                    .build());
        }
        return denied ? results : List.of();
    }
}
