package dev.seedlog.server.share;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordHeader;
import dev.seedlog.share.InFlightRecords;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Collects dead-letter records (KIP-1191) in offset order, and builds record batches from them. Each dead-letter record
 * identifies the source record in its headers, and optionally includes a copy of the source record's key and value.
 *
 * <p>The buffer holds up to {@link #TARGET_BYTES}, or a single larger record. Batches are built on demand, so a
 * rejected batch can be split without decompressing the source again.
 */
final class DeadLetterBuffer {

    static final int TARGET_BYTES = 1 << 20;

    private static final String PREFIX = "__dlq.errors.";
    /** An upper bound for a record without key, value, topic and group. */
    private static final int OVERHEAD_BYTES = 320;
    private static final int NULL_LENGTH = -1;

    private final List<InFlightRecords.DeadLetters> ranges;
    private final RecordHeader topic;
    private final RecordHeader partition;
    private final RecordHeader group;
    private final int overheadBytes;
    private final int maxBatchBytes;
    // These lists have one element per record.
    private final LongArrayList offsets = new LongArrayList();
    private final IntArrayList rangeIndexes = new IntArrayList();
    private final IntArrayList positions = new IntArrayList();
    private final IntArrayList keyLengths = new IntArrayList();
    private final IntArrayList valueLengths = new IntArrayList();
    /** The keys and values of the added records, followed by the part of the next record that has been copied. */
    private byte[] data = new byte[0];
    private int addedBytes;
    private int pendingBytes;
    private int rangeIndex;
    private long nextOffset;

    DeadLetterBuffer(TopicPartition source, String groupId, List<InFlightRecords.DeadLetters> ranges,
            int maxBatchBytes) {
        this.ranges = ranges;
        this.maxBatchBytes = maxBatchBytes;
        topic = header("topic", source.topic());
        partition = header("partition", source.partition());
        group = header("group", groupId);
        overheadBytes = OVERHEAD_BYTES + source.topic().length() + requireNonNull(group.value()).lengthBytes();
        nextOffset = ranges.get(0).firstOffset();
    }

    /** The source offset to add next; {@link InFlightRecords#NONE} if the buffer is complete. */
    long nextOffset() {
        return nextOffset;
    }

    /** Whether the buffer is full or has all requested offsets. */
    boolean isComplete() {
        return nextOffset == InFlightRecords.NONE;
    }

    int count() {
        return offsets.size();
    }

    long offset(int index) {
        return offsets.getLong(index);
    }

    /** An upper bound for the encoded size of all records. */
    long sizeBytes() {
        return (long) overheadBytes * count() + addedBytes;
    }

    /**
     * Prepares to copy the next record's key and value. If they are too large for a batch, the record is added without
     * them. If they only exceed the remaining capacity, the buffer becomes complete.
     *
     * @return whether the caller should copy the key and value
     */
    boolean prepareCopy(int lengthBytes) {
        if (lengthBytes > maxBatchBytes - RecordBatch.HEADER_SIZE_BYTES - overheadBytes) {
            addUpTo(nextOffset);
            return false;
        } else if (count() > 0 && sizeBytes() + lengthBytes > TARGET_BYTES) {
            nextOffset = InFlightRecords.NONE;
        }
        return !isComplete();
    }

    /** Appends a piece of the next record's key or value, which together have at least {@code totalBytes}. */
    void copy(DirectBuffer source, int offset, int lengthBytes, int totalBytes) {
        if (addedBytes + totalBytes > data.length) {
            data = Arrays.copyOf(data, Math.max(addedBytes + totalBytes, Math.min(TARGET_BYTES, 2 * addedBytes)));
        }
        source.getBytes(offset, data, addedBytes + pendingBytes, lengthBytes);
        pendingBytes += lengthBytes;
    }

    /** Adds the next record with the key and value that were copied. A negative length means null. */
    void add(int keyLength, int valueLength) {
        offsets.addLong(nextOffset);
        rangeIndexes.addInt(rangeIndex);
        positions.addInt(addedBytes);
        keyLengths.addInt(keyLength);
        valueLengths.addInt(valueLength);
        addedBytes += copyBytes(count() - 1);
        pendingBytes = 0;
        if (sizeBytes() >= TARGET_BYTES) {
            nextOffset = InFlightRecords.NONE;
        } else if (nextOffset < ranges.get(rangeIndex).lastOffset()) {
            nextOffset++;
        } else {
            rangeIndex++;
            nextOffset = rangeIndex < ranges.size() ? ranges.get(rangeIndex).firstOffset() : InFlightRecords.NONE;
        }
    }

    /** Adds records without keys and values, as far as they fit. */
    void addUpTo(long lastOffset) {
        while (!isComplete() && nextOffset <= lastOffset) {
            add(NULL_LENGTH, NULL_LENGTH);
        }
    }

    /** Frees unused capacity after the last record was added. */
    void trim() {
        data = data.length == addedBytes ? data : Arrays.copyOf(data, addedBytes);
    }

    /** Removes a record's key and value, and returns whether that made the record smaller. */
    boolean removeCopy(int index) {
        boolean hadCopy = copyBytes(index) > 0;
        keyLengths.setInt(index, NULL_LENGTH);
        valueLengths.setInt(index, NULL_LENGTH);
        return hadCopy;
    }

    private int copyBytes(int index) {
        return Math.max(0, keyLengths.getInt(index)) + Math.max(0, valueLengths.getInt(index));
    }

    /** Appends the record at index {@code from}, and the following records that fit, up to {@code maxCount} in all. */
    void appendTo(BatchBuilder batch, int from, int maxCount, long nowMs) {
        DirectBuffer bytes = new UnsafeBuffer(data);
        for (int index = from; index < count() && index - from < maxCount; index++) {
            if (index > from && batch.uncompressedSizeBytes() + overheadBytes + copyBytes(index) > maxBatchBytes) {
                return;
            }
            InFlightRecords.DeadLetters range = ranges.get(rangeIndexes.getInt(index));
            int keyLength = keyLengths.getInt(index);
            batch.append(nowMs, field(bytes, positions.getInt(index), keyLength),
                    field(bytes, positions.getInt(index) + Math.max(0, keyLength), valueLengths.getInt(index)),
                    List.of(topic, partition, header("offset", offset(index)), group,
                            header("delivery.count", range.deliveryCount()), header("message", range.isRejected()
                                    ? "Offset rejected by client." : "Offset delivery count exceeded the threshold.")));
        }
    }

    private static @Nullable BufferSlice field(DirectBuffer bytes, int position, int lengthBytes) {
        return lengthBytes < 0 ? null : new BufferSlice(bytes, position, lengthBytes);
    }

    private static RecordHeader header(String name, Object value) {
        return new RecordHeader(PREFIX + name, BufferSlice.of(value.toString().getBytes(StandardCharsets.UTF_8)));
    }
}
