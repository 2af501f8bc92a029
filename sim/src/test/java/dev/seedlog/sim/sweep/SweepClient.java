package dev.seedlog.sim.sweep;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.request.RequestReader;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.AddPartitionsToTxnRequest;
import dev.seedlog.wire.message.AddPartitionsToTxnResponse;
import dev.seedlog.wire.message.EndTxnRequest;
import dev.seedlog.wire.message.EndTxnResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.InitProducerIdResponse;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** Writes and reads the topics of the sweep with single requests, so that it decides the content of each batch. */
final class SweepClient {

    static final String TRANSACTIONS = "__transaction_state";

    private static final String TRANSACTIONAL_ID = "sweep";
    private static final int TIMEOUT_MS = 600_000;
    private static final int PRODUCE_TIMEOUT_MS = 5_000;
    private static final int FETCH_BYTES = 1 << 20;
    private static final byte READ_COMMITTED = 1;

    private final SimulatedCluster cluster;
    private final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final BatchBuilder builder = new BatchBuilder(codecs);
    private final Map<String, Integer> sequences = new TreeMap<>();
    private InitProducerIdResponse producer;
    private long lastTimestampMs;

    /** A record. Its timestamp identifies it. */
    record Sent(long offset, long timestampMs, String key) {
    }

    /** The records of one fetch that a consumer of committed records shows, and the offset of its next fetch. */
    record Fetched(ErrorCode error, long firstOffset, List<Sent> records, long nextOffset) {
    }

    SweepClient(SimulatedCluster cluster, long nowMs) {
        this.cluster = cluster;
        this.lastTimestampMs = nowMs;
    }

    /** Sends a request to a topic's leader until it succeeds. */
    private <T extends WireMessage> T call(String topic, Api api, int version, WireMessage request,
            RequestReader<T> reader, ToIntFunction<T> error) {
        AtomicReference<T> response = new AtomicReference<>();
        cluster.awaitUntil(api + " succeeds for " + topic, () -> {
            try (WireClient client = cluster.leaderOf(topic, 0).connect()) {
                response.set(client.tryCall(api, version, request, reader));
            }
            boolean isDone = response.get() != null && error.applyAsInt(response.get()) == 0;
            if (!isDone) {
                cluster.runFor(Duration.ofMillis(200));
            }
            return isDone;
        }, () -> String.valueOf(response.get()));
        return response.get();
    }

    /** Creates the topic of transactions. */
    void findCoordinator() {
        cluster.node(1).call(Api.FIND_COORDINATOR, 4, FindCoordinatorRequest.builder().keyType((byte) 1)
                .coordinatorKeys(List.of(TRANSACTIONAL_ID)).build(), FindCoordinatorResponse::read);
    }

    /** Gets a new epoch of the transactional producer. */
    void initTransactions() {
        producer = call(TRANSACTIONS, Api.INIT_PRODUCER_ID, 4, InitProducerIdRequest.builder()
                .transactionalId(TRANSACTIONAL_ID).transactionTimeoutMs(TIMEOUT_MS).build(),
                InitProducerIdResponse::read, InitProducerIdResponse::errorCode);
        sequences.clear();
    }

    void beginTransaction(List<String> topics) {
        var request = AddPartitionsToTxnRequest.builder().v3AndBelowTransactionalId(TRANSACTIONAL_ID)
                .v3AndBelowProducerId(producer.producerId()).v3AndBelowProducerEpoch(producer.producerEpoch())
                .v3AndBelowTopics(topics.stream().map(topic -> AddPartitionsToTxnRequest.AddPartitionsToTxnTopic
                        .builder().name(topic).partitions(IntList.of(0)).build()).toList())
                .build();
        call(TRANSACTIONS, Api.ADD_PARTITIONS_TO_TXN, 3, request, AddPartitionsToTxnResponse::read,
                response -> response.resultsByTopicV3AndBelow().get(0).resultsByPartition().get(0)
                        .partitionErrorCode());
    }

    /** Ends the transaction, and waits for its markers. */
    void endTransaction(boolean commits, List<String> topics) {
        call(TRANSACTIONS, Api.END_TXN, 3, EndTxnRequest.builder().transactionalId(TRANSACTIONAL_ID)
                .producerId(producer.producerId()).producerEpoch(producer.producerEpoch()).committed(commits).build(),
                EndTxnResponse::read, EndTxnResponse::errorCode);
        topics.forEach(topic -> cluster.awaitUntil("the transaction has ended in " + topic,
                () -> offsetOf(topic, RecordCalls.LATEST, true) == offsetOf(topic, RecordCalls.LATEST, false)));
    }

    /** Sends a batch with one record for each key in the open transaction. A retry adds no duplicate. */
    List<Sent> produce(String topic, List<String> keys) {
        int sequence = sequences.merge(topic, keys.size(), Integer::sum) - keys.size();
        builder.begin(0, Compression.NONE).producer(producer.producerId(), producer.producerEpoch(), sequence)
                .transactional(true);
        long firstTimestampMs = lastTimestampMs + 1;
        keys.forEach(key -> builder.append(++lastTimestampMs, bytes(key), bytes("value of " + key)));
        var request =
                produceRequest(topic, builder).transactionalId(TRANSACTIONAL_ID).timeoutMs(PRODUCE_TIMEOUT_MS).build();
        long baseOffset = call(topic, Api.PRODUCE, 11, request, ProduceResponse::read,
                response -> response.responses().get(0).partitionResponses().get(0).errorCode())
                .responses().get(0).partitionResponses().get(0).baseOffset();
        return IntStream.range(0, keys.size())
                .mapToObj(i -> new Sent(baseOffset + i, firstTimestampMs + i, keys.get(i)))
                .toList();
    }

    static ProduceRequest.Builder produceRequest(String topic, BatchBuilder batch) {
        var partition = ProduceRequest.PartitionProduceData.builder()
                .records(Payload.of(BufferSlice.of(batch.build().toByteArray()))).build();
        return ProduceRequest.builder().acks((short) -1).topicData(
                List.of(ProduceRequest.TopicProduceData.builder().name(topic).partitionData(List.of(partition))
                        .build()));
    }

    static ListOffsetsRequest.Builder offsetRequest(String topic, long timestampMs) {
        var partition =
                ListOffsetsRequest.ListOffsetsPartition.builder().currentLeaderEpoch(-1).timestamp(timestampMs).build();
        return ListOffsetsRequest.builder().replicaId(-1).topics(List.of(
                ListOffsetsRequest.ListOffsetsTopic.builder().name(topic).partitions(List.of(partition)).build()));
    }

    static FetchRequest fetchRequest(String topic, long offset, int maxBytes) {
        var partition = FetchRequest.FetchPartition.builder().fetchOffset(offset).currentLeaderEpoch(-1)
                .lastFetchedEpoch(-1).partitionMaxBytes(maxBytes).build();
        return FetchRequest.builder().maxBytes(FETCH_BYTES).isolationLevel(READ_COMMITTED).topics(List.of(
                FetchRequest.FetchTopic.builder().topic(topic).partitions(List.of(partition)).build())).build();
    }

    static BufferSlice bytes(String text) {
        return BufferSlice.of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The offset for a timestamp, or for {@link RecordCalls#EARLIEST} or {@link RecordCalls#LATEST}. */
    long offsetOf(String topic, long timestampMs, boolean committedOnly) {
        var request = offsetRequest(topic, timestampMs).isolationLevel(committedOnly ? READ_COMMITTED : 0).build();
        return call(topic, Api.LIST_OFFSETS, 7, request, ListOffsetsResponse::read,
                response -> response.topics().get(0).partitions().get(0).errorCode())
                .topics().get(0).partitions().get(0).offset();
    }

    /** Fetches the first batch from an offset on, once, as a consumer of committed records does. */
    Fetched fetch(WireClient client, String topic, long offset) {
        var request = fetchRequest(topic, offset, 1);
        var data = client.call(Api.FETCH, 12, request, FetchResponse::read).responses().get(0).partitions().get(0);
        if (!(data.records() instanceof Payload.Bytes bytes) || bytes.sizeBytes() == 0) {
            return new Fetched(ErrorCode.forCode(data.errorCode()), offset, List.of(), offset);
        }
        BatchCursor cursor = ReplicaLog.batches(bytes.slice().toByteArray());
        if (cursor.next() != BatchCursor.Step.BATCH || !cursor.batch().isCrcValid()) {
            return new Fetched(ErrorCode.CORRUPT_MESSAGE, offset, List.of(), offset);
        }
        RecordBatch batch = cursor.batch();
        boolean isAborted = data.abortedTransactions().stream()
                .anyMatch(aborted -> aborted.firstOffset() <= batch.lastOffset());
        List<Sent> records = new ArrayList<>();
        RecordReader reader = new RecordReader(codecs, RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES).wrap(batch);
        while (!isAborted && !batch.isControl() && reader.next()) {
            records.add(recordAt(reader));
        }
        return new Fetched(ErrorCode.NONE, batch.baseOffset(), records, batch.nextOffset());
    }

    static Sent recordAt(RecordReader reader) {
        return new Sent(reader.offset(), reader.timestamp(),
                reader.buffer().getStringWithoutLengthUtf8(reader.keyOffset(), reader.keyLength()));
    }
}
