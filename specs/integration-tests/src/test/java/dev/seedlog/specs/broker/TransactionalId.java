package dev.seedlog.specs.broker;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse;
import dev.seedlog.wire.message.DescribeTransactionsRequest;
import dev.seedlog.wire.message.DescribeTransactionsResponse;
import dev.seedlog.wire.message.EndTxnRequest;
import dev.seedlog.wire.message.EndTxnResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.InitProducerIdResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Sends requests for a transactional id in the first protocol, with the latest producer id and epoch. */
public final class TransactionalId {

    private final Supplier<WireClient> client;
    private final ClusterDriver cluster;
    private final String id;
    private InitProducerIdResponse producer = InitProducerIdResponse.builder().build();

    /** Uses the current connection of {@code client} for each request. */
    public TransactionalId(Supplier<WireClient> client, ClusterDriver cluster, String id) {
        this.client = client;
        this.cluster = cluster;
        this.id = id;
    }

    public ErrorCode findCoordinator() {
        return ErrorCode.forCode(client.get().call(Api.FIND_COORDINATOR, 4, FindCoordinatorRequest.builder()
                .keyType((byte) 1).coordinatorKeys(List.of(id)).build(), FindCoordinatorResponse::read).coordinators()
                .get(0).errorCode());
    }

    public ErrorCode init(int timeoutMs) {
        InitProducerIdResponse response = client.get().call(Api.INIT_PRODUCER_ID, 5, InitProducerIdRequest.builder()
                .transactionalId(id).transactionTimeoutMs(timeoutMs).build(), InitProducerIdResponse::read);
        if (response.errorCode() == 0) {
            producer = response;
        }
        return ErrorCode.forCode(response.errorCode());
    }

    /** Retries until the coordinator is available. */
    public ErrorCode awaitInit(int timeoutMs) {
        ErrorCode error;
        while (findCoordinator() != ErrorCode.NONE || (error = init(timeoutMs)).isRetriable()) {
            cluster.runFor(Duration.ofMillis(10));
        }
        return error;
    }

    public short epoch() {
        return producer.producerEpoch();
    }

    /** Adds partitions to the transaction. Returns the error of the first one. */
    public ErrorCode add(String topic, Integer... partitions) {
        return ErrorCode.forCode(client.get().call(Api.ADD_PARTITIONS_TO_TXN, 3, AddPartitionsToTxnRequest.builder()
                .v3AndBelowTransactionalId(id).v3AndBelowProducerId(producer.producerId())
                .v3AndBelowProducerEpoch(producer.producerEpoch()).v3AndBelowTopics(List.of(
                        AddPartitionsToTxnRequest.AddPartitionsToTxnTopic.builder().name(topic)
                                .partitions(IntList.copyOf(List.of(partitions))).build()))
                .build(),
                AddPartitionsToTxnResponse::read).resultsByTopicV3AndBelow().get(0).resultsByPartition().get(0)
                .partitionErrorCode());
    }

    public ErrorCode end(boolean isCommitted) {
        return ErrorCode.forCode(client.get().call(Api.END_TXN, 4, EndTxnRequest.builder().transactionalId(id)
                .producerId(producer.producerId()).producerEpoch(producer.producerEpoch()).committed(isCommitted)
                .build(), EndTxnResponse::read).errorCode());
    }

    public DescribeTransactionsResponse.TransactionState describe() {
        return client.get().call(Api.DESCRIBE_TRANSACTIONS, 0, DescribeTransactionsRequest.builder()
                .transactionalIds(List.of(id)).build(), DescribeTransactionsResponse::read).transactionStates().get(0);
    }
}
