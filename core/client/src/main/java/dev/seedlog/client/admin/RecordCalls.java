package dev.seedlog.client.admin;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.fetch.FetchRequests;
import dev.seedlog.log.epoch.EpochEnd;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.message.DeleteRecordsRequest;
import dev.seedlog.wire.message.DeleteRecordsRequest.DeleteRecordsPartition;
import dev.seedlog.wire.message.DeleteRecordsRequest.DeleteRecordsTopic;
import dev.seedlog.wire.message.DeleteRecordsResponse;
import dev.seedlog.wire.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import dev.seedlog.wire.message.DeleteRecordsResponse.DeleteRecordsTopicResult;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchRequest.FetchPartition;
import dev.seedlog.wire.message.FetchRequest.FetchTopic;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import dev.seedlog.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import dev.seedlog.wire.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import dev.seedlog.wire.message.OffsetForLeaderEpochRequest;
import dev.seedlog.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import dev.seedlog.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import dev.seedlog.wire.message.OffsetForLeaderEpochResponse;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Admin calls that operate on a partition's records. */
public final class RecordCalls {

    /** Requests the log end offset. */
    public static final long LATEST = -1;
    /** Requests the log start offset. */
    public static final long EARLIEST = -2;
    /** Requests the offset of the first record with the largest timestamp (KIP-734). */
    public static final long MAX_TIMESTAMP = -3;

    private static final int TIMEOUT_MS = 10_000;
    private static final int ANY_CONSUMER = -1;
    private static final int NO_EPOCH = -1;
    private static final int FETCH_WAIT_MS = 500;
    private static final short LAST_FETCH_BY_NAME = 12;

    private RecordCalls() {
    }

    /**
     * Deletes the records before an offset. The result is the new log start offset.
     *
     * @param offset -1 for the high watermark
     */
    public static AdminCall<Long> deleteBefore(TopicPartition partition, long offset) {
        DeleteRecordsTopic topic = DeleteRecordsTopic.builder().name(partition.topic()).partitions(List.of(
                DeleteRecordsPartition.builder().partitionIndex(partition.partition()).offset(offset).build())).build();
        return new SimpleCall<>(Api.DELETE_RECORDS, new AdminCall.LeaderOf(partition),
                version -> DeleteRecordsRequest.builder().topics(List.of(topic)).timeoutMs(TIMEOUT_MS).build(),
                (body, version) -> {
                    for (DeleteRecordsTopicResult about : DeleteRecordsResponse.read(body, version).topics()) {
                        for (DeleteRecordsPartitionResult result : about.partitions()) {
                            return result.errorCode() == 0 ? AdminCall.Response.of(result.lowWatermark())
                                    : AdminCall.Response.failed(result.errorCode(), null);
                        }
                    }
                    throw nothing("DeleteRecords", partition);
                }, EnumSet.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
    }

    /**
     * The first offset whose record has at least this timestamp.
     *
     * @param timestampMs a timestamp, {@link #LATEST}, {@link #EARLIEST} or {@link #MAX_TIMESTAMP}
     */
    public static AdminCall<Long> offset(TopicPartition partition, long timestampMs) {
        return offset(partition, timestampMs, false);
    }

    /**
     * Does the same as {@link #offset(TopicPartition, long)} with an isolation level.
     *
     * @param readCommitted whether the log ends at the last stable offset
     */
    public static AdminCall<Long> offset(TopicPartition partition, long timestampMs, boolean readCommitted) {
        ListOffsetsTopic topic = ListOffsetsTopic.builder().name(partition.topic()).partitions(List.of(
                ListOffsetsPartition.builder().partitionIndex(partition.partition()).currentLeaderEpoch(NO_EPOCH)
                        .timestamp(timestampMs).build()))
                .build();
        return new SimpleCall<>(Api.LIST_OFFSETS, new AdminCall.LeaderOf(partition),
                version -> ListOffsetsRequest.builder().replicaId(ANY_CONSUMER)
                        .isolationLevel(FetchRequests.isolation(readCommitted)).topics(List.of(topic)).build(),
                (body, version) -> {
                    for (ListOffsetsTopicResponse about : ListOffsetsResponse.read(body, version).topics()) {
                        for (ListOffsetsPartitionResponse result : about.partitions()) {
                            return result.errorCode() == 0 ? AdminCall.Response.of(result.offset())
                                    : AdminCall.Response.failed(result.errorCode(), null);
                        }
                    }
                    throw nothing("ListOffsets", partition);
                }, EnumSet.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
    }

    /**
     * Does the same as {@link #offset} for many partitions of one leader. The result omits the partitions for which the
     * broker returned an error.
     */
    public static AdminCall<SortedMap<TopicPartition, Long>> offsets(HostPort leader, List<TopicPartition> partitions,
            long timestampMs) {
        List<ListOffsetsTopic> topics = new ArrayList<>();
        TopicPartition.byTopic(partitions).forEach((topic, indexes) -> topics.add(ListOffsetsTopic.builder()
                .name(topic).partitions(indexes.stream().map(index -> ListOffsetsPartition.builder()
                        .partitionIndex(index).currentLeaderEpoch(NO_EPOCH).timestamp(timestampMs).build()).toList())
                .build()));
        return new SimpleCall<>(Api.LIST_OFFSETS, new AdminCall.BrokerAt(leader),
                version -> ListOffsetsRequest.builder().replicaId(ANY_CONSUMER).topics(topics).build(),
                (body, version) -> AdminCall.Response.of(found(ListOffsetsResponse.read(body, version))));
    }

    private static SortedMap<TopicPartition, Long> found(ListOffsetsResponse response) {
        SortedMap<TopicPartition, Long> offsets = new TreeMap<>();
        for (ListOffsetsTopicResponse topic : response.topics()) {
            for (ListOffsetsPartitionResponse result : topic.partitions()) {
                if (result.errorCode() == 0) {
                    offsets.put(new TopicPartition(topic.name(), result.partitionIndex()), result.offset());
                }
            }
        }
        return offsets;
    }

    /**
     * The end offset, in the leader's log, of the largest epoch that is not above {@code leaderEpoch} (KIP-101,
     * KIP-279).
     */
    public static AdminCall<EpochEnd> epochEnd(TopicPartition partition, int leaderEpoch) {
        OffsetForLeaderTopic topic = OffsetForLeaderTopic.builder().topic(partition.topic()).partitions(List.of(
                OffsetForLeaderPartition.builder().partition(partition.partition()).currentLeaderEpoch(NO_EPOCH)
                        .leaderEpoch(leaderEpoch).build()))
                .build();
        return new SimpleCall<>(Api.OFFSET_FOR_LEADER_EPOCH, new AdminCall.LeaderOf(partition),
                version -> OffsetForLeaderEpochRequest.builder().replicaId(ANY_CONSUMER).topics(List.of(topic)).build(),
                (body, version) -> {
                    for (var about : OffsetForLeaderEpochResponse.read(body, version).topics()) {
                        for (var end : about.partitions()) {
                            return end.errorCode() == 0
                                    ? AdminCall.Response.of(new EpochEnd(end.leaderEpoch(), end.endOffset()))
                                    : AdminCall.Response.failed(end.errorCode(), null);
                        }
                    }
                    throw nothing("OffsetForLeaderEpoch", partition);
                }, EnumSet.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
    }

    /** Fetches one batch at an offset, and drops it. The call is repeated while the leader responds without records. */
    public static AdminCall<Void> awaitBatch(TopicPartition partition, long offset) {
        return fetch(partition, offset, 1, records -> AdminCall.Response.failed(ErrorCode.NONE.code(), null));
    }

    /** Fetches uncommitted records for {@code reader}. The call is repeated while the leader responds without any. */
    static <T> AdminCall<T> fetch(TopicPartition partition, long offset, int maxBytes,
            Function<Payload, AdminCall.Response<T>> reader) {
        FetchTopic topic = FetchTopic.builder().topic(partition.topic()).partitions(List.of(FetchPartition.builder()
                .partition(partition.partition()).fetchOffset(offset).partitionMaxBytes(maxBytes).build())).build();
        return new SimpleCall<T>(Api.FETCH, new AdminCall.LeaderOf(partition),
                version -> FetchRequest.builder().replicaId(ANY_CONSUMER).maxWaitMs(FETCH_WAIT_MS).minBytes(1)
                        .maxBytes(maxBytes).topics(List.of(topic)).build(),
                (body, version) -> {
                    for (var about : FetchResponse.read(body, version).responses()) {
                        for (var result : about.partitions()) {
                            Payload records = result.records();
                            if (result.errorCode() != 0) {
                                return AdminCall.Response.failed(result.errorCode(), null);
                            }
                            return records == null || records.sizeBytes() == 0
                                    ? AdminCall.Response.failed(ErrorCode.REQUEST_TIMED_OUT.code(), null)
                                    : reader.apply(records);
                        }
                    }
                    throw nothing("Fetch", partition);
                }, EnumSet.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)).upToVersion(LAST_FETCH_BY_NAME);
    }

    private static WireFormatException nothing(String api, TopicPartition about) {
        return new WireFormatException(api + "Response", 0, "no result for " + about);
    }
}
