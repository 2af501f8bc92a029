package dev.seedlog.record;

import dev.seedlog.base.BufferSlice;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Builds record batches in reused buffers. Call {@link #begin}, then the setters, then append records, then {@link
 * #build}.
 */
public final class BatchBuilder {

    private static final byte RECORD_ATTRIBUTES = 0;
    /** Copied records are compressed in pieces of about this size. */
    private static final int PIECE_BYTES = 1 << 20;

    private final Codecs codecs;
    private final CompressionLevels levels;
    // The header and the uncompressed records. Compression writes the records to the other buffer.
    private final ExpandableArrayBuffer plain = new ExpandableArrayBuffer();
    private final ExpandableArrayBuffer packed = new ExpandableArrayBuffer();
    private final UnsafeBuffer controlKey = new UnsafeBuffer(new byte[ControlRecordType.KEY_SIZE_BYTES]);
    private final BufferSlice controlKeySlice = new BufferSlice(controlKey, 0, ControlRecordType.KEY_SIZE_BYTES);
    private final MutableRecordBatch sealing = new MutableRecordBatch();
    private final ByteSink copied = this::putCopied;

    private Compression compression;
    private long baseOffset;
    private int leaderEpoch;
    private long producerId;
    private short producerEpoch;
    private int baseSequence;
    private boolean transactional;
    private boolean control;
    private boolean hasCopies;
    private long deleteHorizonMs;
    private long appendTimeMs;
    private int maxSizeBytes;

    private int position;
    private int packedPosition;
    /** The number of bytes that have left {@link #plain} for the compressor. */
    private int consumedBytes;
    private int recordCount;
    private int lastOffsetDelta;
    private long baseTimestamp;
    private long maxTimestamp;

    /** A builder with the default compression levels. */
    public BatchBuilder(Codecs codecs) {
        this(codecs, CompressionLevels.DEFAULT);
    }

    /** A builder with these compression levels. */
    public BatchBuilder(Codecs codecs, CompressionLevels levels) {
        this.codecs = codecs;
        this.levels = levels;
        begin(0, Compression.NONE);
    }

    /**
     * Starts a batch without a producer id, a transaction or a leader epoch. The result of the last {@link #build}
     * becomes invalid.
     */
    public BatchBuilder begin(long firstOffset, Compression batchCompression) {
        compression = batchCompression;
        baseOffset = firstOffset;
        leaderEpoch = RecordBatch.NO_LEADER_EPOCH;
        producerId = RecordBatch.NO_PRODUCER_ID;
        producerEpoch = RecordBatch.NO_PRODUCER_EPOCH;
        baseSequence = RecordBatch.NO_SEQUENCE;
        transactional = false;
        control = false;
        hasCopies = false;
        deleteHorizonMs = RecordBatch.NO_TIMESTAMP;
        appendTimeMs = RecordBatch.NO_TIMESTAMP;
        maxSizeBytes = Integer.MAX_VALUE;
        position = RecordBatch.HEADER_SIZE_BYTES;
        packedPosition = 0;
        consumedBytes = 0;
        recordCount = 0;
        lastOffsetDelta = -1;
        baseTimestamp = RecordBatch.NO_TIMESTAMP;
        maxTimestamp = RecordBatch.NO_TIMESTAMP;
        return this;
    }

    /** Sets the epoch of the leader that writes the batch. Producers leave it out. */
    public BatchBuilder leaderEpoch(int epoch) {
        leaderEpoch = epoch;
        return this;
    }

    /** Sets the producer id, the producer epoch and the first sequence number. */
    public BatchBuilder producer(long id, short epoch, int firstSequence) {
        producerId = id;
        producerEpoch = epoch;
        baseSequence = firstSequence;
        return this;
    }

    /** Sets whether the batch belongs to a transaction. */
    public BatchBuilder transactional(boolean inTransaction) {
        transactional = inTransaction;
        return this;
    }

    /** Sets LogAppendTime for all records. */
    public BatchBuilder appendTime(long timeMs) {
        appendTimeMs = timeMs;
        return this;
    }

    /** Sets whether the batch contains control records, which are then appended as copies. */
    public BatchBuilder control(boolean ofControlRecords) {
        control = ofControlRecords;
        return this;
    }

    /** Sets the delete horizon for tombstones (KIP-534). Call it before the first record. */
    public BatchBuilder deleteHorizon(long horizonMs) {
        if (recordCount > 0) {
            throw new IllegalStateException("the delete horizon must be set before the first record");
        }
        deleteHorizonMs = horizonMs;
        baseTimestamp = horizonMs;
        return this;
    }

    /** Limits the size of the batch. A copy or a build that exceeds it throws a {@link BadBatchException}. */
    public BatchBuilder maxSize(int sizeBytes) {
        maxSizeBytes = sizeBytes;
        return this;
    }

    /** Appends a record. Key and value may be null. */
    public void append(long timestampMs, @Nullable BufferSlice key, @Nullable BufferSlice value) {
        append(timestampMs, key, value, List.of());
    }

    /** Appends a record with headers. Key and value may be null. */
    public void append(long timestampMs, @Nullable BufferSlice key, @Nullable BufferSlice value,
            List<RecordHeader> headers) {
        if (control) {
            throw new IllegalStateException("a batch cannot mix control records and data records");
        }
        put(timestampMs, key, value, headers);
    }

    private void put(long timestampMs, @Nullable BufferSlice key, @Nullable BufferSlice value,
            List<RecordHeader> headers) {
        beginRecord(lastOffsetDelta + 1, timestampMs, keyAndValueBytes(key, value) + headersBytes(headers));
        putField(key);
        putField(value);
        position = Varints.put(plain, position, headers.size());
        for (RecordHeader header : headers) {
            byte[] name = header.key().getBytes(StandardCharsets.UTF_8);
            position = Varints.put(plain, position, name.length);
            plain.putBytes(position, name);
            position += name.length;
            putField(header.value());
        }
    }

    /** Appends a control record. A batch cannot contain both control records and data. */
    public void appendControl(long timestampMs, ControlRecordType type, BufferSlice value) {
        if (recordCount > 0 && !control) {
            throw new IllegalStateException("a batch cannot mix control records and data records");
        }
        if (type == ControlRecordType.UNKNOWN) {
            throw new IllegalArgumentException("an unknown control record cannot be written");
        }
        control = true;
        controlKey.putShort(0, (short) 0);
        controlKey.putShort(Short.BYTES, type.type(), ByteOrder.BIG_ENDIAN);
        put(timestampMs, controlKeySlice, value, List.of());
    }

    /**
     * Starts to copy the record that {@link RecordReader#nextToCopy()} has advanced to; {@link #copyPiece} continues
     * it. Copies are compressed while they are appended, so no other builder may use the codecs before this batch is
     * built.
     *
     * @param offsetDelta larger than that of the previous record; compaction leaves gaps where it removed records
     */
    public void beginCopy(int offsetDelta, RecordReader record) {
        if (offsetDelta <= lastOffsetDelta) {
            throw new IllegalArgumentException("offset delta " + offsetDelta + " does not follow " + lastOffsetDelta);
        }
        hasCopies = true;
        beginRecord(offsetDelta, record.timestamp(), record.unreadBytes());
    }

    /** Copies the next piece of the record, and returns whether it was the last one. */
    public boolean copyPiece(RecordReader record) {
        return record.copyPiece(copied);
    }

    /** The {@link RecordWork} for the records of this batch so far. */
    public long work() {
        return (long) RecordWork.ofWriting(compression, levels) * uncompressedSizeBytes();
    }

    private void putCopied(DirectBuffer source, int offset, int lengthBytes) {
        for (int done = 0; done < lengthBytes; done += PIECE_BYTES) {
            int partBytes = Math.min(PIECE_BYTES, lengthBytes - done);
            plain.putBytes(position, source, offset + done, partBytes);
            position += partBytes;
            if (position > PIECE_BYTES) {
                endPiece(false);
            }
        }
    }

    /** Compresses the records in {@link #plain} unless the batch is uncompressed, and returns the size of the batch. */
    private int endPiece(boolean last) {
        if (compression != Compression.NONE) {
            compress(last);
        }
        int sizeBytes = compression == Compression.NONE ? position : packedPosition;
        if (sizeBytes > maxSizeBytes) {
            throw new BadBatchException(BatchError.TOO_LARGE, "the batch exceeds " + maxSizeBytes + " bytes"
                    + " (max.message.bytes) in the form in which the topic stores it");
        }
        if (hasCopies) {
            codecs.memory().requireRewritten(sizeBytes);
        }
        return sizeBytes;
    }

    private void compress(boolean last) {
        // The level is compression.gzip.level, compression.lz4.level or compression.zstd.level.
        Compressor compressor = codecs.compressor(compression, levels.of(compression));
        if (consumedBytes == 0) {
            packedPosition = compressor.begin(packed, RecordBatch.HEADER_SIZE_BYTES);
        }
        int lengthBytes = position - RecordBatch.HEADER_SIZE_BYTES;
        packedPosition = compressor.add(plain.byteArray(), RecordBatch.HEADER_SIZE_BYTES, lengthBytes, last, packed,
                packedPosition);
        consumedBytes += lengthBytes;
        position = RecordBatch.HEADER_SIZE_BYTES;
    }

    /** The number of records so far. */
    public int recordCount() {
        return recordCount;
    }

    /** The size of the batch without compression. */
    public int uncompressedSizeBytes() {
        return consumedBytes + position;
    }

    /** The size of the batch without compression after another record without headers. */
    public int sizeBytesWith(long timestampMs, int keyLength, int valueLength) {
        int offsetDelta = lastOffsetDelta + 1;
        int bodyBytes = bodyBytes(offsetDelta, timestampMs, fieldBytes(keyLength) + fieldBytes(valueLength) + 1);
        return Math.addExact(uncompressedSizeBytes(), Math.addExact(bodyBytes, Varints.sizeBytes(bodyBytes)));
    }

    /**
     * Completes the batch. Call it once.
     *
     * @return its bytes, valid until the next {@link #begin}
     * @throws IllegalStateException if it has no records
     */
    public BufferSlice build() {
        return build(lastOffsetDelta);
    }

    /**
     * Completes the batch with a last offset after its last record, as compaction does when it removed the last
     * records.
     */
    public BufferSlice build(int finalOffsetDelta) {
        if (recordCount == 0) {
            throw new IllegalStateException("a batch needs a record");
        }
        int sizeBytes = endPiece(true);
        ExpandableArrayBuffer target = compression == Compression.NONE ? plain : packed;
        putHeader(target, sizeBytes, Math.max(lastOffsetDelta, finalOffsetDelta));
        sealing.wrap(target, 0).sealCrc();
        return new BufferSlice(target, 0, sizeBytes);
    }

    private void putHeader(ExpandableArrayBuffer target, int sizeBytes, int finalOffsetDelta) {
        target.putLong(RecordBatch.BASE_OFFSET_AT, baseOffset, ByteOrder.BIG_ENDIAN);
        target.putInt(RecordBatch.BATCH_LENGTH_AT, sizeBytes - RecordBatch.LENGTH_PREFIX_BYTES, ByteOrder.BIG_ENDIAN);
        target.putInt(RecordBatch.LEADER_EPOCH_AT, leaderEpoch, ByteOrder.BIG_ENDIAN);
        target.putByte(RecordBatch.MAGIC_AT, RecordBatch.MAGIC);
        target.putShort(RecordBatch.ATTRIBUTES_AT, (short) attributes(), ByteOrder.BIG_ENDIAN);
        target.putInt(RecordBatch.LAST_OFFSET_DELTA_AT, finalOffsetDelta, ByteOrder.BIG_ENDIAN);
        target.putLong(RecordBatch.BASE_TIMESTAMP_AT, baseTimestamp, ByteOrder.BIG_ENDIAN);
        target.putLong(RecordBatch.MAX_TIMESTAMP_AT,
                appendTimeMs == RecordBatch.NO_TIMESTAMP ? maxTimestamp : appendTimeMs, ByteOrder.BIG_ENDIAN);
        target.putLong(RecordBatch.PRODUCER_ID_AT, producerId, ByteOrder.BIG_ENDIAN);
        target.putShort(RecordBatch.PRODUCER_EPOCH_AT, producerEpoch, ByteOrder.BIG_ENDIAN);
        target.putInt(RecordBatch.BASE_SEQUENCE_AT, baseSequence, ByteOrder.BIG_ENDIAN);
        target.putInt(RecordBatch.RECORD_COUNT_AT, recordCount, ByteOrder.BIG_ENDIAN);
    }

    private int attributes() {
        return compression.id() | (transactional ? RecordBatch.TRANSACTIONAL_BIT : 0)
                | (control ? RecordBatch.CONTROL_BIT : 0)
                | (appendTimeMs != RecordBatch.NO_TIMESTAMP ? RecordBatch.LOG_APPEND_TIME_BIT : 0)
                | (deleteHorizonMs != RecordBatch.NO_TIMESTAMP ? RecordBatch.DELETE_HORIZON_BIT : 0);
    }

    private void beginRecord(int offsetDelta, long timestampMs, int fieldsBytes) {
        int bodyBytes = bodyBytes(offsetDelta, timestampMs, fieldsBytes);
        // Fails before anything is written if the batch would exceed the largest length.
        Math.addExact(uncompressedSizeBytes(), Math.addExact(bodyBytes, Varints.sizeBytes(bodyBytes)));
        if (recordCount == 0 && deleteHorizonMs == RecordBatch.NO_TIMESTAMP) {
            baseTimestamp = timestampMs;
        }
        position = Varints.put(plain, position, bodyBytes);
        plain.putByte(position++, RECORD_ATTRIBUTES);
        position = Varints.put(plain, position, timestampMs - baseTimestamp);
        position = Varints.put(plain, position, offsetDelta);
        maxTimestamp = Math.max(maxTimestamp, timestampMs);
        lastOffsetDelta = offsetDelta;
        recordCount++;
    }

    private int bodyBytes(int offsetDelta, long timestampMs, int fieldsBytes) {
        boolean first = recordCount == 0 && deleteHorizonMs == RecordBatch.NO_TIMESTAMP;
        long timestampDelta = first ? 0 : timestampMs - baseTimestamp;
        return Math.addExact(fieldsBytes, 1 + Varints.sizeBytes(timestampDelta) + Varints.sizeBytes(offsetDelta));
    }

    private static int keyAndValueBytes(@Nullable BufferSlice key, @Nullable BufferSlice value) {
        return Math.addExact(fieldBytes(lengthOf(key)), fieldBytes(lengthOf(value)));
    }

    private static int headersBytes(List<RecordHeader> headers) {
        int bytes = Varints.sizeBytes(headers.size());
        for (RecordHeader header : headers) {
            int nameBytes = header.key().getBytes(StandardCharsets.UTF_8).length;
            bytes = Math.addExact(bytes, fieldBytes(nameBytes) + fieldBytes(lengthOf(header.value())));
        }
        return bytes;
    }

    private static int lengthOf(@Nullable BufferSlice slice) {
        return slice == null ? Varints.NULL_LENGTH : slice.lengthBytes();
    }

    private static int fieldBytes(int lengthBytes) {
        return Varints.sizeBytes(lengthBytes) + Math.max(0, lengthBytes);
    }

    private void putField(@Nullable BufferSlice slice) {
        if (slice == null) {
            position = Varints.put(plain, position, Varints.NULL_LENGTH);
        } else {
            position = Varints.put(plain, position, slice.lengthBytes());
            plain.putBytes(position, slice.buffer(), slice.offset(), slice.lengthBytes());
            position += slice.lengthBytes();
        }
    }
}
