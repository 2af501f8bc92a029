package dev.seedlog.server.txn;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.service.ResultCollector;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.txn.TransactionStateMachine;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnResult;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Function;

/**
 * Handles AddPartitionsToTxn, versions 0 to 5. Clients use versions up to 3 to add partitions to their own transaction.
 * Brokers use version 4 and later, which can batch several transactions, to add partitions on a client's behalf or to
 * verify that partitions were added (KIP-890). Version 2 added PRODUCER_FENCED (KIP-588).
 */
public final class AddPartitionsToTxnHandler {

    private static final short FIRST_VERSION_WITH_FENCED = 2;
    private static final short FIRST_VERSION_OF_MANY = 4;

    private final CoordinatorRuntime<TransactionRecord, TransactionStateMachine> coordinators;
    private final MetadataView metadata;

    public AddPartitionsToTxnHandler(CoordinatorRuntime<TransactionRecord, TransactionStateMachine> coordinators,
            MetadataView metadata) {
        this.coordinators = coordinators;
        this.metadata = metadata;
    }

    void handle(RequestContext context, AddPartitionsToTxnRequest request) {
        if (context.version() < FIRST_VERSION_OF_MANY) {
            AddPartitionsToTxnTransaction only = AddPartitionsToTxnTransaction.builder()
                    .transactionalId(request.v3AndBelowTransactionalId())
                    .producerId(request.v3AndBelowProducerId()).producerEpoch(request.v3AndBelowProducerEpoch())
                    .topics(request.v3AndBelowTopics()).build();
            ResultCollector<AddPartitionsToTxnResult> result = new ResultCollector<>(context,
                    results -> context.respond(AddPartitionsToTxnResponse.builder()
                            .resultsByTopicV3AndBelow(results.get(0).topicResults()).build()));
            handle(context, only, result);
            result.allAsked();
        } else {
            ResultCollector<AddPartitionsToTxnResult> all = new ResultCollector<>(context, results -> context.respond(
                    AddPartitionsToTxnResponse.builder().resultsByTransaction(results).build()));
            request.transactions().forEach(transaction -> handle(context, transaction, all));
            all.allAsked();
        }
    }

    private void handle(RequestContext context, AddPartitionsToTxnTransaction transaction,
            ResultCollector<AddPartitionsToTxnResult> results) {
        Reply<AddPartitionsToTxnResult> reply =
                results.next(rejection -> result(transaction, partition -> TransactionErrors.known(rejection.error(),
                        context.version() >= FIRST_VERSION_WITH_FENCED)));
        List<TopicPartition> partitions = partitions(transaction);
        if (!partitions.stream().allMatch(partition -> errorOf(partition, context.version()) == ErrorCode.NONE)) {
            // Adds either all partitions or none, because the client would have to abort a partial transaction.
            reply.respond(result(transaction, partition -> {
                ErrorCode error = errorOf(partition, context.version());
                return error == ErrorCode.NONE ? ErrorCode.OPERATION_NOT_ATTEMPTED : error;
            }));
        } else if (transaction.transactionalId().isEmpty()) {
            reply.reject(Rejection.of(ErrorCode.INVALID_REQUEST));
        } else if (transaction.verifyOnly()) {
            verify(context, transaction, partitions, reply);
        } else {
            ProducerIdAndEpoch producer = new ProducerIdAndEpoch(transaction.producerId(), transaction.producerEpoch());
            // A broker adds partitions for a producer, and does not name its user.
            String user = context.version() >= FIRST_VERSION_OF_MANY ? null : context.client().user();
            coordinators.submit(transaction.transactionalId(),
                    machine -> machine.add(transaction.transactionalId(), producer, partitions).by(user),
                    context.guard(responding(reply, error -> result(transaction, partition -> error))));
        }
    }

    private void verify(RequestContext context, AddPartitionsToTxnTransaction transaction,
            List<TopicPartition> partitions, Reply<AddPartitionsToTxnResult> reply) {
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(transaction.producerId(), transaction.producerEpoch());
        coordinators.submit(transaction.transactionalId(),
                machine -> machine.verify(transaction.transactionalId(), producer, partitions),
                context.guard(responding(reply, (SortedSet<TopicPartition> added) -> result(transaction,
                        partition -> added.contains(partition) ? ErrorCode.NONE : ErrorCode.TRANSACTION_ABORTABLE))));
    }

    private static <A> Reply<A> responding(Reply<AddPartitionsToTxnResult> reply,
            Function<A, AddPartitionsToTxnResult> result) {
        return new Reply<>() {
            @Override
            public void respond(A response) {
                reply.respond(result.apply(response));
            }

            @Override
            public void reject(Rejection rejection) {
                reply.reject(rejection);
            }
        };
    }

    /** Why a partition cannot join a transaction. Only brokers add those of internal topics. */
    private ErrorCode errorOf(TopicPartition partition, short version) {
        if (version < FIRST_VERSION_OF_MANY && InternalTopics.contains(partition.topic())) {
            return ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        }
        return metadata.image().topics().contains(partition) ? ErrorCode.NONE : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private static List<TopicPartition> partitions(AddPartitionsToTxnTransaction transaction) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (AddPartitionsToTxnTopic topic : transaction.topics()) {
            for (int partition : topic.partitions()) {
                partitions.add(new TopicPartition(topic.name(), partition));
            }
        }
        return partitions;
    }

    private static AddPartitionsToTxnResult result(AddPartitionsToTxnTransaction transaction,
            Function<TopicPartition, ErrorCode> errors) {
        return AddPartitionsToTxnResult.builder().transactionalId(transaction.transactionalId())
                .topicResults(results(transaction.topics(), errors)).build();
    }

    private static List<AddPartitionsToTxnTopicResult> results(List<AddPartitionsToTxnTopic> topics,
            Function<TopicPartition, ErrorCode> errors) {
        List<AddPartitionsToTxnTopicResult> results = new ArrayList<>(topics.size());
        for (AddPartitionsToTxnTopic topic : topics) {
            List<AddPartitionsToTxnPartitionResult> partitions = new ArrayList<>(topic.partitions().size());
            for (int partition : topic.partitions()) {
                partitions.add(AddPartitionsToTxnPartitionResult.builder().partitionIndex(partition)
                        .partitionErrorCode(errors.apply(new TopicPartition(topic.name(), partition)).code()).build());
            }
            results.add(AddPartitionsToTxnTopicResult.builder().name(topic.name()).resultsByPartition(partitions)
                    .build());
        }
        return results;
    }

    /** The response if the entire request fails. */
    static WireMessage failed(AddPartitionsToTxnRequest request, short version, ErrorCode error) {
        return version < FIRST_VERSION_OF_MANY
                ? AddPartitionsToTxnResponse.builder()
                        .resultsByTopicV3AndBelow(results(request.v3AndBelowTopics(), partition -> error)).build()
                : AddPartitionsToTxnResponse.ofError(error);
    }
}
