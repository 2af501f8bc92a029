package dev.seedlog.server.partition;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.controller.call.TopicNames;
import dev.seedlog.log.producer.ProducerEntry;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.lookup.PartitionLookup;
import dev.seedlog.request.RequestContext;
import dev.seedlog.request.grant.Grant;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.DescribeProducersRequest;
import dev.seedlog.wire.message.DescribeProducersResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Handles DescribeProducers, version 0 (KIP-664): returns the idempotent producers with state in a partition. */
public final class DescribeProducersHandler {

    private final PartitionLookup lookup;

    public DescribeProducersHandler(PartitionLookup lookup) {
        this.lookup = lookup;
    }

    void handle(RequestContext context, DescribeProducersRequest request) {
        List<DescribeProducersResponse.TopicResponse> topics = new ArrayList<>();
        for (DescribeProducersRequest.TopicRequest topic : request.topics()) {
            Grant grant = lookup.authorize(context.client(), AclOperation.READ, topic.name());
            List<DescribeProducersResponse.PartitionResponse> partitions = new ArrayList<>();
            for (int i = 0; i < topic.partitionIndexes().size(); i++) {
                int partition = topic.partitionIndexes().getInt(i);
                partitions.add(context.holdsTooMuch()
                        ? respond(partition, ErrorCode.MESSAGE_TOO_LARGE, RequestContext.RESPONSE_FULL, List.of())
                        : context.holdPart(describe(grant, topic.name(), partition)));
            }
            topics.add(DescribeProducersResponse.TopicResponse.builder().name(topic.name()).partitions(partitions)
                    .build());
        }
        context.respond(DescribeProducersResponse.builder().topics(topics).build());
    }

    private DescribeProducersResponse.PartitionResponse describe(@Nullable Grant grant, String topic, int partition) {
        String problem = TopicNames.problem(topic);
        if (problem != null) {
            return respond(partition, ErrorCode.INVALID_TOPIC_EXCEPTION, problem, List.of());
        }
        PartitionLookup.Result result = lookup.find(grant, Uuid.ZERO, topic, partition);
        Replica replica = result.replica();
        ErrorCode error = result.error();
        if (error == ErrorCode.NOT_LEADER_OR_FOLLOWER && replica != null && replica.log() != null) {
            // kafka-transactions asks a broker for all its replicas, not only for those that lead.
            error = ErrorCode.NONE;
        }
        List<DescribeProducersResponse.ProducerState> producers = new ArrayList<>();
        if (error == ErrorCode.NONE) {
            for (ProducerEntry entry : requireNonNull(replica).requireLog().producers().entries()) {
                producers.add(DescribeProducersResponse.ProducerState.builder().producerId(entry.producerId())
                        .producerEpoch(entry.epoch()).lastSequence(entry.lastSequence())
                        .lastTimestamp(entry.lastTimestampMs()).coordinatorEpoch(entry.coordinatorEpoch())
                        .currentTxnStartOffset(entry.transactionFirstOffset()).build());
            }
        }
        return respond(partition, error, error == ErrorCode.NONE ? null : error.message(), producers);
    }

    private static DescribeProducersResponse.PartitionResponse respond(
            int partition, ErrorCode error, @Nullable String message,
            List<DescribeProducersResponse.ProducerState> producers) {
        return DescribeProducersResponse.PartitionResponse.builder().partitionIndex(partition)
                .errorCode(error.code()).errorMessage(message).activeProducers(producers).build();
    }

    /** The response if the entire request fails. */
    static WireMessage failed(DescribeProducersRequest request, short version, ErrorCode error) {
        List<DescribeProducersResponse.TopicResponse> topics = new ArrayList<>();
        for (DescribeProducersRequest.TopicRequest topic : request.topics()) {
            topics.add(DescribeProducersResponse.TopicResponse.builder().name(topic.name())
                    .partitions(topic.partitionIndexes().stream()
                            .map(partition -> respond(partition, error, error.message(), List.of())).toList())
                    .build());
        }
        return DescribeProducersResponse.builder().topics(topics).build();
    }
}
