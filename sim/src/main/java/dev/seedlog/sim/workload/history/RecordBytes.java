package dev.seedlog.sim.workload.history;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.record.RecordReader;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes a number as a record value. The number is followed by padding derived from it, so that readers can detect
 * corruption.
 */
public final class RecordBytes {

    /** The smallest record. */
    public static final int MIN_BYTES = Long.BYTES;
    /** The value of a corrupt record. */
    public static final long CORRUPT = -1;

    private RecordBytes() {
    }

    /** Encodes a value in a number of bytes, at least {@link #MIN_BYTES}. */
    public static BufferSlice encode(long value, int sizeBytes) {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[sizeBytes]);
        buffer.putLong(0, value, ByteOrder.BIG_ENDIAN);
        for (int i = Long.BYTES; i < sizeBytes; i++) {
            buffer.putByte(i, filler(value, i));
        }
        return new BufferSlice(buffer, 0, sizeBytes);
    }

    /** Decodes a value without checking the filler. */
    public static long value(BufferSlice bytes) {
        return bytes.buffer().getLong(bytes.offset(), ByteOrder.BIG_ENDIAN);
    }

    /** Decodes the record keys of a batch; empty without keys. */
    public static List<Long> keysOf(ProducerBatch batch) {
        return batch.records().stream().flatMap(record -> Stream.ofNullable(record.key())).map(RecordBytes::value)
                .toList();
    }

    /** Decodes and checks the value of a record; {@link #CORRUPT} if any byte is wrong. */
    public static long decode(RecordReader record) {
        return record.hasValue() ? decode(record.buffer(), record.valueOffset(), record.valueLength()) : CORRUPT;
    }

    /** Decodes and checks a value; {@link #CORRUPT} if any byte is wrong. */
    public static long decode(byte[] bytes) {
        return decode(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    private static long decode(DirectBuffer buffer, int offset, int length) {
        if (length < Long.BYTES) {
            return CORRUPT;
        }
        long value = buffer.getLong(offset, ByteOrder.BIG_ENDIAN);
        for (int i = Long.BYTES; i < length; i++) {
            if (buffer.getByte(offset + i) != filler(value, i)) {
                return CORRUPT;
            }
        }
        return value;
    }

    /** Returns a filler byte. The filler compresses to about a half. */
    private static byte filler(long value, int index) {
        return (byte) ((index & 1) == 0 ? 'x' : value * 31 + index * 7L);
    }
}
