package dev.seedlog.node.reclaim;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeConfigsRequest;
import dev.seedlog.wire.message.DescribeConfigsResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsResponse;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Reads from a partition's current replicas like a {@code read_committed} consumer. Every read is fenced by one
 * leader epoch, and fetches use the topic id, so all responses describe the same log.
 */
record CurrentReplicas(BrokerRequests brokers, TopicPartition name, Uuid topicId, PartitionImage partition) {
    private static final long TIMEOUT_MS = 10_000;
    private static final int MAX_WAIT_MS = 500;
    private static final int CONSUMER = -1;
    private static final byte READ_COMMITTED = 1;
    private static final short LIST_VERSION = 7;
    private static final short CONFIGS_VERSION = 4;
    /** The first Fetch version with topic ids (KIP-516). */
    private static final short FETCH_VERSION = 13;

    /** Throws {@link UnverifiedLogException} unless the partition is healthy and still in the same leader epoch. */
    void requireHealthy(MetadataImage image) {
        PartitionImage now = image.topics().partition(topicId, name.partition());
        if (now == null || now.leaderEpoch() != partition.leaderEpoch()) {
            throw new UnverifiedLogException("the partition changed during the comparison");
        } else if (!now.hasLeader()) {
            throw new UnverifiedLogException("waiting for the partition to have a leader");
        } else if (now.assignment().isChanging() || !now.isr().containsAll(now.replicas())) {
            throw new UnverifiedLogException("waiting for all replicas to be in sync");
        }
    }

    /** Asks the leader for its log start offset or its last stable offset. */
    void listOffset(long timestamp, LongConsumer done, Consumer<ErrorCode> failed) {
        var wanted = ListOffsetsRequest.ListOffsetsPartition.builder().partitionIndex(name.partition())
                .currentLeaderEpoch(partition.leaderEpoch()).timestamp(timestamp).build();
        var topic = ListOffsetsRequest.ListOffsetsTopic.builder().name(name.topic()).partitions(List.of(wanted));
        ListOffsetsRequest request = ListOffsetsRequest.builder().replicaId(CONSUMER).isolationLevel(READ_COMMITTED)
                .topics(List.of(topic.build())).build();
        brokers.send(partition.leader(), Api.LIST_OFFSETS, LIST_VERSION, request, ListOffsetsResponse::read, TIMEOUT_MS,
                Reply.of(response -> deliver(response.topics().stream().flatMap(each -> each.partitions().stream()),
                        result -> result.errorCode(), result -> done.accept(result.offset()), failed),
                        rejection -> failed.accept(rejection.error())));
    }

    /** Fetches from one replica. The records are valid only during the callback. A limit of 0 does not wait. */
    void fetch(int brokerId, long offset, int maxBytes, Consumer<FetchResponse.PartitionData> done,
            Consumer<ErrorCode> failed) {
        var wanted = FetchRequest.FetchPartition.builder().partition(name.partition())
                .currentLeaderEpoch(partition.leaderEpoch()).fetchOffset(offset).partitionMaxBytes(maxBytes).build();
        var topic = FetchRequest.FetchTopic.builder().topicId(topicId).partitions(List.of(wanted));
        FetchRequest request = FetchRequest.builder().replicaId(CONSUMER).isolationLevel(READ_COMMITTED)
                .maxWaitMs(MAX_WAIT_MS).minBytes(Math.min(1, maxBytes)).topics(List.of(topic.build())).build();
        brokers.send(brokerId, Api.FETCH, FETCH_VERSION, request, FetchResponse::read, TIMEOUT_MS,
                Reply.of(response -> deliver(response.responses().stream().flatMap(each -> each.partitions().stream()),
                        FetchResponse.PartitionData::errorCode, done, failed),
                        rejection -> failed.accept(rejection.error())));
    }

    /** Asks the leader for the topic's effective settings, which include the leader's static defaults. */
    void describeConfigs(Consumer<List<DescribeConfigsResponse.DescribeConfigsResourceResult>> done,
            Consumer<ErrorCode> failed) {
        var topic = DescribeConfigsRequest.DescribeConfigsResource.builder().resourceType(ConfigResource.TOPIC)
                .resourceName(name.topic()).configurationKeys(null).build();
        brokers.send(partition.leader(), Api.DESCRIBE_CONFIGS, CONFIGS_VERSION,
                DescribeConfigsRequest.builder().resources(List.of(topic)).build(), DescribeConfigsResponse::read,
                TIMEOUT_MS, Reply.of(response -> deliver(response.results().stream(), result -> result.errorCode(),
                        result -> done.accept(result.configs()), failed),
                        rejection -> failed.accept(rejection.error())));
    }

    private static <T> void deliver(Stream<T> results, Function<T, Short> errorCode, Consumer<T> done,
            Consumer<ErrorCode> failed) {
        T result = results.findFirst().orElse(null);
        if (result == null) {
            failed.accept(ErrorCode.UNKNOWN_SERVER_ERROR);
        } else if (errorCode.apply(result) == ErrorCode.NONE.code()) {
            done.accept(result);
        } else {
            failed.accept(ErrorCode.forCode(errorCode.apply(result)));
        }
    }
}
