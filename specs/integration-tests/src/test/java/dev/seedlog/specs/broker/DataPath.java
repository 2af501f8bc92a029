package dev.seedlog.specs.broker;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Produces and fetches in tests. */
public final class DataPath {

    public static final short ALL = -1;
    public static final int PRODUCE_VERSION = 12;
    public static final int FETCH_VERSION = 12;
    public static final long NOW = 1_000_000;

    private DataPath() {
    }

    /** A batch of records with one byte each. */
    public static byte[] batch(int records) {
        return bytes(Batches.at(NOW).records(records, 1));
    }

    public static byte[] bytes(UnsafeBuffer batch) {
        byte[] bytes = new byte[batch.capacity()];
        batch.getBytes(0, bytes);
        return bytes;
    }

    public static ProduceRequest produceRequest(String topic, Uuid topicId, int partition, short acks, byte[] records) {
        return ProduceRequest.builder().acks(acks).timeoutMs(10_000).topicData(List.of(
                ProduceRequest.TopicProduceData.builder().name(topic).topicId(topicId).partitionData(List.of(
                        ProduceRequest.PartitionProduceData.builder().index(partition)
                                .records(records == null ? null : Payload.of(BufferSlice.of(records))).build()))
                        .build()))
                .build();
    }

    public static ProduceResponse.PartitionProduceResponse produce(WireClient client, String topic,
            int partition,
            byte[] records) {
        return only(client.call(Api.PRODUCE, PRODUCE_VERSION,
                produceRequest(topic, Uuid.ZERO, partition, ALL, records), ProduceResponse::read));
    }

    public static ProduceResponse.PartitionProduceResponse only(ProduceResponse response) {
        return response.responses().get(0).partitionResponses().get(0);
    }

    public static FetchRequest.FetchPartition from(int partition, long offset) {
        return FetchRequest.FetchPartition.builder().partition(partition).fetchOffset(offset).currentLeaderEpoch(-1)
                .lastFetchedEpoch(-1).partitionMaxBytes(1 << 20).build();
    }

    /** A fetch without a session and without a wait. */
    public static FetchRequest.Builder fetchRequest(String topic, FetchRequest.FetchPartition... partitions) {
        return FetchRequest.builder().maxBytes(1 << 20).topics(List.of(FetchRequest.FetchTopic.builder().topic(topic)
                .partitions(List.of(partitions)).build()));
    }

    public static FetchResponse fetch(WireClient client, FetchRequest.Builder request) {
        return client.call(Api.FETCH, FETCH_VERSION, request.build(), FetchResponse::read);
    }

    public static FetchResponse.PartitionData fetch(WireClient client, String topic, int partition,
            long offset) {
        return fetch(client, fetchRequest(topic, from(partition, offset))).responses().get(0).partitions().get(0);
    }

    /** The partitions of all topics of a response. */
    public static List<FetchResponse.PartitionData> partitions(FetchResponse response) {
        List<FetchResponse.PartitionData> all = new ArrayList<>();
        response.responses().forEach(topic -> all.addAll(topic.partitions()));
        return all;
    }

    /** The base offsets of the complete batches that were fetched. */
    public static List<Long> baseOffsets(FetchResponse.PartitionData partition) {
        List<Long> offsets = new ArrayList<>();
        if (partition.records() instanceof Payload.Bytes records) {
            BatchCursor cursor = new BatchCursor();
            BufferSlice slice = records.slice();
            for (cursor.wrap(slice.buffer(), slice.offset(),
                    slice.lengthBytes()); cursor.next() == BatchCursor.Step.BATCH;) {
                offsets.add(cursor.batch().baseOffset());
            }
        }
        return offsets;
    }

    public static ListOffsetsResponse.ListOffsetsPartitionResponse listOffset(WireClient client, int version,
            String topic, long timestamp) {
        return client.call(Api.LIST_OFFSETS, version, ListOffsetsRequest.builder().replicaId(-1).topics(List.of(
                ListOffsetsRequest.ListOffsetsTopic.builder().name(topic).partitions(List.of(
                        ListOffsetsRequest.ListOffsetsPartition.builder().partitionIndex(0).currentLeaderEpoch(-1)
                                .timestamp(timestamp).build()))
                        .build()))
                .build(), ListOffsetsResponse::read)
                .topics().get(0).partitions().get(0);
    }
}
