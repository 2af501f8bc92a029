package dev.seedlog.sim.sweep;

import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.request.RequestReader;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.ProduceResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes records with acks=all, and reads them. Each value is unique, so a search finds it in any file or object. */
final class OperatorErrorClient {
    private static final Pattern VALUE = Pattern.compile("<record \\d+\\.\\d+>");
    /** A segment has five records, so each write closes one. */
    private static final String PADDING = " ".repeat(100);
    private static final int RECORDS_IN_WRITE = 7;
    private static final int TIMEOUT_MS = 1_000;

    /** The acknowledged records, in order. */
    final List<Acked> acknowledged = new ArrayList<>();

    private final SimulatedCluster cluster;
    private final long id;
    private final BatchBuilder builder = new BatchBuilder(new Codecs(CodecInstances.pureJava()));
    private int sent;

    /**
     * An acknowledged record.
     *
     * @param isOverwritten whether the next record has the same key
     */
    record Acked(OperatorErrorTopic topic, long offset, String value, boolean isOverwritten) {
    }

    OperatorErrorClient(SimulatedCluster cluster, long id) {
        this.cluster = cluster;
        this.id = id;
    }

    static Stream<String> valuesIn(byte[] bytes) {
        return VALUE.matcher(new String(bytes, StandardCharsets.ISO_8859_1)).results().map(match -> match.group());
    }

    /** The partition in the metadata; null if the topic does not exist. */
    PartitionImage stateOf(OperatorErrorTopic topic) {
        TopicImage image = cluster.metadata().topics().topic(topic.topic());
        return image == null ? null : image.partition(0);
    }

    private Optional<SimulatedNode> leaderOf(OperatorErrorTopic topic) {
        return Optional.ofNullable(stateOf(topic)).filter(PartitionImage::hasLeader)
                .map(state -> cluster.node(state.leader())).filter(SimulatedNode::isServing);
    }

    private <T extends WireMessage> Optional<T> call(OperatorErrorTopic topic, Api api, int version,
            WireMessage request,
            RequestReader<T> reader) {
        return leaderOf(topic).map(leader -> {
            try (WireClient connection = leader.connect()) {
                return connection.tryCall(api, version, request, reader);
            }
        });
    }

    /** Sends some records of this age to each topic, up to its first error. */
    void write(Duration age) {
        for (OperatorErrorTopic topic : OperatorErrorTopic.values()) {
            int count = 0;
            while (count < RECORDS_IN_WRITE && produce(topic, age, count == 0)) {
                count++;
            }
        }
    }

    /** Sends one record, and returns whether it was acknowledged. */
    boolean produce(OperatorErrorTopic topic, Duration age, boolean isOverwritten) {
        String value = "<record " + id + "." + ++sent + ">";
        builder.begin(0, Compression.NONE).append(cluster.node(1).machine().clock().epochMillis() - age.toMillis(),
                SweepClient.bytes("key " + (isOverwritten ? sent + 1 : sent)), SweepClient.bytes(value + PADDING));
        var request = SweepClient.produceRequest(topic.topic(), builder).timeoutMs(TIMEOUT_MS).build();
        var result = call(topic, Api.PRODUCE, 11, request, ProduceResponse::read)
                .map(response -> response.responses().get(0).partitionResponses().get(0))
                .filter(partition -> partition.errorCode() == 0);
        result.ifPresent(partition -> acknowledged.add(new Acked(topic, partition.baseOffset(), value, isOverwritten)));
        return result.isPresent();
    }

    /** The values that a consumer gets from the earliest offset on, until a fetch returns nothing. */
    Map<Long, String> read(OperatorErrorTopic topic) {
        Map<Long, String> values = new TreeMap<>();
        long next = call(topic, Api.LIST_OFFSETS, 10,
                SweepClient.offsetRequest(topic.topic(), RecordCalls.EARLIEST).timeoutMs(TIMEOUT_MS).build(),
                ListOffsetsResponse::read).map(response -> response.topics().get(0).partitions().get(0).offset())
                .orElse(-1L);
        for (long before = -1; next > before;) {
            before = next;
            byte[] batches = fetch(topic, next);
            int position = 0;
            for (BatchCursor cursor = ReplicaLog.batches(batches); ReplicaLog.isNext(cursor, 0);) {
                RecordBatch batch = cursor.batch();
                valuesIn(Arrays.copyOfRange(batches, position, position + batch.sizeBytes()))
                        .forEach(value -> values.put(batch.baseOffset(), value));
                position += batch.sizeBytes();
                next = batch.nextOffset();
            }
        }
        return values;
    }

    private byte[] fetch(OperatorErrorTopic topic, long offset) {
        Payload records = call(topic, Api.FETCH, 12, SweepClient.fetchRequest(topic.topic(), offset, 1 << 16),
                FetchResponse::read).map(response -> response.responses().get(0).partitions().get(0).records())
                .orElse(null);
        return records instanceof Payload.Bytes bytes ? bytes.slice().toByteArray() : new byte[0];
    }
}
