package dev.seedlog.record;

import static java.util.Objects.requireNonNull;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A zero-copy view of a record batch (magic 2) in a buffer. This is a flyweight: the same instance is pointed at each
 * batch with {@code wrap}.
 *
 * <p>The getters assume that the buffer contains {@link #HEADER_SIZE_BYTES} bytes, and {@link #computeCrc()} assumes
 * that it contains {@link #sizeBytes()} bytes. {@link BatchCursor} checks both before it returns a batch.
 *
 * <pre>
 * baseOffset int64 | batchLength int32 | partitionLeaderEpoch int32 | magic int8 | crc uint32 | attributes int16
 * lastOffsetDelta int32 | baseTimestamp int64 | maxTimestamp int64 | producerId int64 | producerEpoch int16
 * baseSequence int32 | recordCount int32 | records
 * </pre>
 *
 * <p>batchLength is the number of bytes after that field. The crc covers everything from the attributes onwards, so the
 * base offset and leader epoch can be set without recomputing it. The attribute bits are: 0-2 compression, 3 timestamp
 * type, 4 transactional, 5 control, 6 the base timestamp is the delete horizon.
 */
public final class RecordBatch {

    /** The size of the header. */
    public static final int HEADER_SIZE_BYTES = 61;
    /** The size of base offset and length, which precede the counted bytes of a batch. */
    public static final int LENGTH_PREFIX_BYTES = 12;
    /** The size of the header up to and including the magic. */
    public static final int SIZE_UP_TO_MAGIC_BYTES = 17;
    /** The only supported format. */
    public static final byte MAGIC = 2;

    /** No timestamp. */
    public static final long NO_TIMESTAMP = -1;
    /** No producer id: the producer is not idempotent. */
    public static final long NO_PRODUCER_ID = -1;
    /** No producer epoch: the producer is not idempotent. */
    public static final short NO_PRODUCER_EPOCH = -1;
    /** No sequence number: the producer is not idempotent. */
    public static final int NO_SEQUENCE = -1;
    /** Unknown leader epoch. */
    public static final int NO_LEADER_EPOCH = -1;

    static final int BASE_OFFSET_AT = 0;
    static final int BATCH_LENGTH_AT = 8;
    static final int LEADER_EPOCH_AT = 12;
    static final int MAGIC_AT = 16;
    static final int CRC_AT = 17;
    static final int ATTRIBUTES_AT = 21;
    static final int LAST_OFFSET_DELTA_AT = 23;
    static final int BASE_TIMESTAMP_AT = 27;
    static final int MAX_TIMESTAMP_AT = 35;
    static final int PRODUCER_ID_AT = 43;
    static final int PRODUCER_EPOCH_AT = 51;
    static final int BASE_SEQUENCE_AT = 53;
    static final int RECORD_COUNT_AT = 57;

    static final int COMPRESSION_MASK = 0x07;
    static final int LOG_APPEND_TIME_BIT = 0x08;
    static final int TRANSACTIONAL_BIT = 0x10;
    static final int CONTROL_BIT = 0x20;
    static final int DELETE_HORIZON_BIT = 0x40;

    private final Crc32c crc32c = new Crc32c();

    private @Nullable DirectBuffer buffer;
    private int offset;

    /**
     * Wraps the batch at {@code batchOffset}.
     *
     * @throws IndexOutOfBoundsException if the buffer is too short for a header
     */
    public RecordBatch wrap(DirectBuffer batchBuffer, int batchOffset) {
        batchBuffer.boundsCheck(batchOffset, HEADER_SIZE_BYTES);
        this.buffer = batchBuffer;
        this.offset = batchOffset;
        return this;
    }

    /** Drops the buffer. A flyweight that outlives its work would otherwise keep memory that no budget counts. */
    public void release() {
        buffer = null;
        crc32c.release();
    }

    /** The buffer that contains the batch. */
    public DirectBuffer buffer() {
        return requireBuffer();
    }

    /** The position of the batch in {@link #buffer()}. */
    public int bufferOffset() {
        return offset;
    }

    /** The offset of the first record. Producers send 0, and the leader sets it. Compaction does not change it. */
    public long baseOffset() {
        return longAt(BASE_OFFSET_AT);
    }

    /** The length field: the bytes after it. Validate it before use. */
    public int batchLength() {
        return intAt(BATCH_LENGTH_AT);
    }

    /** The size of the batch with its header. */
    public int sizeBytes() {
        return LENGTH_PREFIX_BYTES + batchLength();
    }

    /** The size of the records, perhaps compressed. */
    public int recordsSizeBytes() {
        return sizeBytes() - HEADER_SIZE_BYTES;
    }

    /** The position of the records in {@link #buffer()}. */
    public int recordsBufferOffset() {
        return offset + HEADER_SIZE_BYTES;
    }

    /** The epoch of the leader that appended the batch, or {@link #NO_LEADER_EPOCH}. */
    public int partitionLeaderEpoch() {
        return intAt(LEADER_EPOCH_AT);
    }

    /** The format version; see {@link #MAGIC}. */
    public byte magic() {
        return requireBuffer().getByte(offset + MAGIC_AT);
    }

    /** The checksum in the header, as an unsigned number. */
    public long crc() {
        return Integer.toUnsignedLong(intAt(CRC_AT));
    }

    /** The attribute bits. */
    public short attributes() {
        return requireBuffer().getShort(offset + ATTRIBUTES_AT, ByteOrder.BIG_ENDIAN);
    }

    /** The last offset minus the base offset. Compaction does not change it, even if it removes the last record. */
    public int lastOffsetDelta() {
        return intAt(LAST_OFFSET_DELTA_AT);
    }

    public long lastOffset() {
        return baseOffset() + lastOffsetDelta();
    }

    /** The offset after the batch. */
    public long nextOffset() {
        return lastOffset() + 1;
    }

    /**
     * The timestamp that record timestamps are relative to, in milliseconds; the delete horizon if {@link
     * #hasDeleteHorizon()}.
     */
    public long baseTimestamp() {
        return longAt(BASE_TIMESTAMP_AT);
    }

    /** The largest timestamp, or the LogAppendTime, in milliseconds since 1970. */
    public long maxTimestamp() {
        return longAt(MAX_TIMESTAMP_AT);
    }

    /** The producer id, or {@link #NO_PRODUCER_ID}. */
    public long producerId() {
        return longAt(PRODUCER_ID_AT);
    }

    /** Whether an idempotent producer sent the batch. */
    public boolean hasProducerId() {
        return producerId() > NO_PRODUCER_ID;
    }

    /** The producer's epoch, or {@link #NO_PRODUCER_EPOCH}. */
    public short producerEpoch() {
        return requireBuffer().getShort(offset + PRODUCER_EPOCH_AT, ByteOrder.BIG_ENDIAN);
    }

    /** The sequence number of the first record, or {@link #NO_SEQUENCE}. */
    public int baseSequence() {
        return intAt(BASE_SEQUENCE_AT);
    }

    /**
     * The sequence number of the last record, or {@link #NO_SEQUENCE}. Numbers wrap around to 0 after {@link
     * Integer#MAX_VALUE}.
     */
    public int lastSequence() {
        int base = baseSequence();
        return base == NO_SEQUENCE ? NO_SEQUENCE : Sequences.increment(base, lastOffsetDelta());
    }

    /** The record count in the header; 0 if compaction removed all records. */
    public int recordCount() {
        return intAt(RECORD_COUNT_AT);
    }

    /** The number of the compression type, which may be unknown. */
    public int compressionId() {
        return attributes() & COMPRESSION_MASK;
    }

    /**
     * The compression type.
     *
     * @throws IllegalArgumentException if it is unknown; see {@link Compression#isKnown}
     */
    public Compression compression() {
        return Compression.forId(compressionId());
    }

    public TimestampType timestampType() {
        return has(LOG_APPEND_TIME_BIT) ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME;
    }

    /** Whether the batch belongs to a transaction. */
    public boolean isTransactional() {
        return has(TRANSACTIONAL_BIT);
    }

    /** Whether the records are control records, which consumers do not return. */
    public boolean isControl() {
        return has(CONTROL_BIT);
    }

    /** Whether {@link #baseTimestamp()} is the delete horizon for tombstones (KIP-534). */
    public boolean hasDeleteHorizon() {
        return has(DELETE_HORIZON_BIT);
    }

    /** Computes the checksum, as an unsigned number. The size of the batch must have been validated. */
    public long computeCrc() {
        return Integer.toUnsignedLong(
                crc32c.compute(requireBuffer(), offset + ATTRIBUTES_AT, sizeBytes() - ATTRIBUTES_AT));
    }

    /** Whether the checksum is right. The size of the batch must have been validated. */
    public boolean isCrcValid() {
        return crc() == computeCrc();
    }

    private boolean has(int bit) {
        return (attributes() & bit) != 0;
    }

    private int intAt(int at) {
        return requireBuffer().getInt(offset + at, ByteOrder.BIG_ENDIAN);
    }

    private long longAt(int at) {
        return requireBuffer().getLong(offset + at, ByteOrder.BIG_ENDIAN);
    }

    @Override
    public String toString() {
        if (buffer == null) {
            return "no batch";
        }
        return "batch of offsets " + baseOffset() + " to " + lastOffset() + ", " + sizeBytes() + " bytes, epoch "
                + partitionLeaderEpoch() + ", producer " + producerId() + ":" + producerEpoch() + " sequence "
                + baseSequence();
    }

    /** The buffer, while a batch is wrapped. */
    private DirectBuffer requireBuffer() {
        return requireNonNull(buffer);
    }
}
