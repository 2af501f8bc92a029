package dev.seedlog.specs.broker;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Payload;
import java.nio.charset.StandardCharsets;

/** Batches of text records. */
public final class Texts {

    private Texts() {
    }

    /** A batch that is not compressed, of records without keys. */
    public static byte[] batch(long timestampMs, String... values) {
        BatchBuilder builder = new BatchBuilder(new Codecs(CodecInstances.pureJava()), CompressionLevels.DEFAULT)
                .begin(0, Compression.NONE);
        for (String value : values) {
            builder.append(timestampMs, null, slice(value));
        }
        return builder.build().toByteArray();
    }

    /** A batch of records whose values are their keys. */
    public static byte[] ofKeys(long timestampMs, String... keys) {
        BatchBuilder builder = new BatchBuilder(new Codecs(CodecInstances.pureJava()), CompressionLevels.DEFAULT)
                .begin(0, Compression.NONE);
        for (String key : keys) {
            builder.append(timestampMs, slice(key), slice(key));
        }
        return builder.build().toByteArray();
    }

    /** A batch of one record with a key; a value of null is a tombstone. */
    public static byte[] keyed(long timestampMs, String key, String value) {
        BatchBuilder builder = new BatchBuilder(new Codecs(CodecInstances.pureJava()), CompressionLevels.DEFAULT)
                .begin(0, Compression.NONE);
        builder.append(timestampMs, slice(key), value == null ? null : slice(value));
        return builder.build().toByteArray();
    }

    /** The number of records in a partition. */
    public static int count(WireClient client, String topic) {
        int records = 0;
        long offset = 0;
        while (true) {
            BufferSlice bytes = ((Payload.Bytes) DataPath.fetch(client, topic, 0, offset).records()).slice();
            if (bytes.lengthBytes() == 0) {
                return records;
            }
            BatchCursor cursor = new BatchCursor().wrap(bytes.buffer(), bytes.offset(), bytes.lengthBytes());
            while (cursor.next() == BatchCursor.Step.BATCH) {
                records += cursor.batch().recordCount();
                offset = cursor.batch().nextOffset();
            }
        }
    }

    private static BufferSlice slice(String text) {
        return BufferSlice.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
