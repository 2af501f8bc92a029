package dev.seedlog.sim.workload.fuzz;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.hostile.HostileConnection;
import dev.seedlog.sim.workload.hostile.RequestGenerator;
import dev.seedlog.sim.workload.hostile.ValidValues;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Produces record batches with one corrupt byte, in every compression format. A batch with a wrong checksum must be
 * rejected. Most batches get a matching checksum, so that they reach the decompressors and the record parser. If such a
 * batch is still valid, it is replicated and checked like any other.
 */
final class MalformedBatches {

    private static final int BATCHES = 20;
    private static final int MAX_RECORDS = 4;
    private static final int OVERSIZED_BYTES = 1_200_000;
    private static final int CHECKSUM_AT = RecordBatch.SIZE_UP_TO_MAGIC_BYTES;
    private static final int CHECKSUMMED_FROM = CHECKSUM_AT + Integer.BYTES;

    private MalformedBatches() {
    }

    static byte[] validBatch(FuzzClient client) {
        BatchBuilder batch = new BatchBuilder(client.workload().codecs())
                .begin(0, client.oneOf(List.of(Compression.values())));
        for (int i = client.random().nextInt(MAX_RECORDS); i >= 0; i--) {
            BufferSlice content = BufferSlice.of(new byte[i]);
            batch.append(client.env().clock().epochMillis(), client.oneIn(10) ? null : content, content);
        }
        return batch.build().toByteArray();
    }

    static void send(FuzzClient client) {
        String topic = client.oneOf(List.of(FuzzClient.TOPIC, FuzzClient.COMPACTED_TOPIC));
        ValidValues values = client.validValues(FuzzClient.PREFIX);
        values.put(topic, "name");
        values.put(client.topicId(topic), "topicId");
        HostileConnection connection = client.connect(client.leaderOf(topic));
        for (int i = 0; i < BATCHES; i++) {
            byte[] batch = validBatch(client);
            client.corrupt(batch, client.oneIn(2) ? 0 : RecordBatch.HEADER_SIZE_BYTES, batch.length);
            if (!client.oneIn(10)) {
                ByteBuffer.wrap(batch).putInt(CHECKSUM_AT, checksumOf(batch));
            }
            values.put(Payload.of(BufferSlice.of(batch)), "records");
            short version = client.version(Api.PRODUCE);
            connection.send(Api.PRODUCE, version, RequestGenerator.generate(Api.PRODUCE, version, values),
                    response -> check(client.recorder(), topic, batch, HostileConnection.errorsIn(response)));
        }
        if (client.oneIn(10)) {
            sendOversizedBatch(client, client.connect(client.leaderOf(topic)), values);
        }
    }

    /** The batch exceeds {@code message.max.bytes}, and is large enough to need a heap reservation. */
    private static void sendOversizedBatch(FuzzClient client, HostileConnection connection, ValidValues values) {
        BatchBuilder batch = new BatchBuilder(client.workload().codecs()).begin(0, Compression.NONE);
        batch.append(client.env().clock().epochMillis(), BufferSlice.of(new byte[OVERSIZED_BYTES]), null);
        values.put(Payload.of(batch.build()), "records");
        short version = client.version(Api.PRODUCE);
        connection.send(Api.PRODUCE, version, RequestGenerator.generate(Api.PRODUCE, version, values), response -> {
            Set<ErrorCode> errors = HostileConnection.errorsIn(response);
            client.recorder().reachedIf(RunSituation.BATCH_LIMIT_REACHED, errors.contains(ErrorCode.MESSAGE_TOO_LARGE));
            if (errors.isEmpty()) {
                client.recorder().broken("invalid-accepted", Scope.CLUSTER, "a leader accepted an oversized batch");
            }
        });
    }

    private static void check(Recorder recorder, String topic, byte[] batch, Set<ErrorCode> errors) {
        if (ByteBuffer.wrap(batch).getInt(CHECKSUM_AT) != checksumOf(batch)) {
            recorder.reachedIf(RunSituation.CORRUPT_BATCH_REJECTED, errors.contains(ErrorCode.CORRUPT_MESSAGE));
            if (errors.isEmpty()) {
                recorder.broken("invalid-accepted", Scope.of(new TopicPartition(topic, 0)),
                        "the leader accepted a batch with a wrong checksum");
            }
        }
    }

    private static int checksumOf(byte[] batch) {
        CRC32C checksum = new CRC32C();
        checksum.update(batch, CHECKSUMMED_FROM, batch.length - CHECKSUMMED_FROM);
        return (int) checksum.getValue();
    }
}
