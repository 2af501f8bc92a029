package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.Batches;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.MutableRecordBatch;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.xerial.snappy.Snappy;

/** Sends batches with a large record on each path of two brokers. Broker 1 leads a partition on each of two shards. */
final class LargeRecords {
    static final Map<String, String> SETTINGS = Map.of("message.max.bytes", "100000000",
            "log.cleaner.backoff.ms", "100", "remote.log.manager.task.interval.ms", "100",
            "log.message.timestamp.after.max.ms", String.valueOf(Long.MAX_VALUE), "log.retention.ms", "-1");
    private static final int PARTITIONS = 2;

    private final ClusterDriver cluster;
    private final WireClient client;
    private final byte[] value;

    LargeRecords(ClusterDriver cluster, int valueBytes) {
        this.cluster = cluster;
        this.client = cluster.connect(cluster.node(1).address());
        this.value = new byte[valueBytes];
    }

    /** A batch in which the large record supersedes a small one, so that compaction rewrites it. */
    byte[] batch(Compression compression) {
        try (Codecs codecs = new Codecs(CodecInstances.fastest())) {
            BatchBuilder builder = new BatchBuilder(codecs).begin(0, compression);
            BufferSlice key = BufferSlice.of(new byte[1]);
            builder.append(DataPath.NOW, key, key);
            builder.append(DataPath.NOW + 1, key, BufferSlice.of(value));
            return builder.build().toByteArray();
        }
    }

    /** The same in one block of snappy, as librdkafka sends it. */
    byte[] snappyBlock() throws IOException {
        byte[] plain = batch(Compression.NONE);
        int headerBytes = RecordBatch.HEADER_SIZE_BYTES;
        byte[] block = Snappy.compress(Arrays.copyOfRange(plain, headerBytes, plain.length));
        byte[] batch = ByteBuffer.allocate(headerBytes + block.length).put(batch(Compression.SNAPPY), 0, headerBytes)
                .put(block).putInt(Long.BYTES, headerBytes + block.length - RecordBatch.LENGTH_PREFIX_BYTES).array();
        new MutableRecordBatch().wrap(new UnsafeBuffer(batch), 0).sealCrc();
        return batch;
    }

    void create(String topic, Map<String, String> settings) {
        cluster.createTopic(TopicSpec.named(topic).partitions(PARTITIONS).replicas(1, 2).configs(settings));
        IntStream.range(0, PARTITIONS).forEach(number -> cluster.awaitUntil("the broker leads",
                () -> DataPath.fetch(client, topic, number, 0).errorCode() == 0));
    }

    ErrorCode produce(String topic, int partition, byte[] batch) {
        return ErrorCode.forCode(DataPath.produce(client, topic, partition, batch).errorCode());
    }

    /** Creates a topic, and appends the batch to all of its replicas. */
    void replicate(String topic, Map<String, String> settings, byte[] batch) {
        create(topic, settings);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertEquals(ErrorCode.NONE, produce(topic, partition, batch));
        }
    }

    /** Finds the large record by its timestamp, and fetches it. */
    void read(String topic) {
        assertEquals(1, DataPath.listOffset(client, 7, topic, DataPath.NOW + 1).offset());
        awaitFirstBatches(topic, 2);
    }

    void compact(String topic, byte[] batch) {
        replicate(topic, Map.of("cleanup.policy", "compact", "segment.ms", "1000"), batch);
        roll(topic);
        awaitFirstBatches(topic, 1);
    }

    /** Returns when the batch is uploaded, verified and deleted from the leader's disk. */
    void tier(String topic, byte[] batch) {
        replicate(topic, Map.of("remote.storage.enable", "true", "local.retention.bytes", "1", "segment.ms", "1000"),
                batch);
        roll(topic);
        cluster.awaitUntil("the local segment is deleted",
                () -> DataPath.listOffset(client, 8, topic, -4).offset() > 0);
    }

    private void roll(String topic) {
        byte[] later = DataPath.bytes(Batches.at(2 * DataPath.NOW).keyed().records(1, 1));
        IntStream.range(0, PARTITIONS).forEach(number -> assertEquals(ErrorCode.NONE, produce(topic, number, later)));
    }

    private void awaitFirstBatches(String topic, int records) {
        IntStream.range(0, PARTITIONS)
                .forEach(number -> cluster.awaitUntil(topic + " has a batch of " + records, () -> {
                    cluster.runFor(Duration.ofMillis(200));
                    return DataPath.fetch(client, topic, number, 0).records() instanceof Payload.Bytes bytes
                            && bytes.slice().lengthBytes() > 0
                            && new RecordBatch().wrap(bytes.slice().buffer(), bytes.slice().offset())
                                    .recordCount() == records;
                }));
    }
}
