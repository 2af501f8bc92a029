package dev.seedlog.record;

import dev.seedlog.base.BufferSlice;
import java.nio.ByteOrder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Updates a batch's header fields in place, as the leader does before it appends the batch. This is a flyweight: the
 * same instance is pointed at each batch with {@code wrap}.
 */
public final class MutableRecordBatch {

    private final RecordBatch batch = new RecordBatch();

    private final MutableDirectBuffer released = new UnsafeBuffer();
    private MutableDirectBuffer buffer = released;
    private int offset;

    /**
     * Wraps the batch at {@code batchOffset}.
     *
     * @throws IndexOutOfBoundsException if the buffer is too short for a header
     */
    public MutableRecordBatch wrap(MutableDirectBuffer batchBuffer, int batchOffset) {
        batch.wrap(batchBuffer, batchOffset);
        this.buffer = batchBuffer;
        this.offset = batchOffset;
        return this;
    }

    /** See {@link RecordBatch#release}. */
    public void release() {
        batch.release();
        buffer = released;
    }

    /** The same batch for reading. */
    public RecordBatch batch() {
        return batch;
    }

    /** Sets the base offset, which the checksum does not cover. */
    public void baseOffset(long baseOffset) {
        buffer.putLong(offset + RecordBatch.BASE_OFFSET_AT, baseOffset, ByteOrder.BIG_ENDIAN);
    }

    /** Sets the leader epoch, which the checksum does not cover. */
    public void partitionLeaderEpoch(int leaderEpoch) {
        buffer.putInt(offset + RecordBatch.LEADER_EPOCH_AT, leaderEpoch, ByteOrder.BIG_ENDIAN);
    }

    /**
     * Sets the timestamp type and the largest timestamp, and updates the checksum. The size of the batch must have been
     * validated.
     */
    public void maxTimestamp(TimestampType type, long maxTimestampMs) {
        if (batch.timestampType() == type && batch.maxTimestamp() == maxTimestampMs) {
            return;
        }
        int others = batch.attributes() & ~RecordBatch.LOG_APPEND_TIME_BIT;
        int bit = type == TimestampType.LOG_APPEND_TIME ? RecordBatch.LOG_APPEND_TIME_BIT : 0;
        buffer.putShort(offset + RecordBatch.ATTRIBUTES_AT, (short) (others | bit), ByteOrder.BIG_ENDIAN);
        buffer.putLong(offset + RecordBatch.MAX_TIMESTAMP_AT, maxTimestampMs, ByteOrder.BIG_ENDIAN);
        sealCrc();
    }

    /**
     * Removes all records and keeps the header, as compaction does to preserve offsets and the producer's sequence
     * numbers.
     */
    public void removeRecords() {
        int gone = RecordBatch.COMPRESSION_MASK | RecordBatch.DELETE_HORIZON_BIT;
        buffer.putShort(offset + RecordBatch.ATTRIBUTES_AT, (short) (batch.attributes() & ~gone),
                ByteOrder.BIG_ENDIAN);
        buffer.putInt(offset + RecordBatch.BATCH_LENGTH_AT,
                RecordBatch.HEADER_SIZE_BYTES - RecordBatch.LENGTH_PREFIX_BYTES, ByteOrder.BIG_ENDIAN);
        buffer.putLong(offset + RecordBatch.BASE_TIMESTAMP_AT, RecordBatch.NO_TIMESTAMP, ByteOrder.BIG_ENDIAN);
        buffer.putInt(offset + RecordBatch.RECORD_COUNT_AT, 0, ByteOrder.BIG_ENDIAN);
        sealCrc();
    }

    /** Detaches an empty batch from its producer and its transaction. Offsets and leader epoch stay. */
    public void removeProducer() {
        int gone = RecordBatch.TRANSACTIONAL_BIT | RecordBatch.CONTROL_BIT;
        buffer.putShort(offset + RecordBatch.ATTRIBUTES_AT, (short) (batch.attributes() & ~gone),
                ByteOrder.BIG_ENDIAN);
        buffer.putLong(offset + RecordBatch.PRODUCER_ID_AT, RecordBatch.NO_PRODUCER_ID, ByteOrder.BIG_ENDIAN);
        buffer.putShort(offset + RecordBatch.PRODUCER_EPOCH_AT, RecordBatch.NO_PRODUCER_EPOCH, ByteOrder.BIG_ENDIAN);
        buffer.putInt(offset + RecordBatch.BASE_SEQUENCE_AT, RecordBatch.NO_SEQUENCE, ByteOrder.BIG_ENDIAN);
        sealCrc();
    }

    /** Returns a batch of one offset, without records, producer or timestamp. */
    public static BufferSlice empty(long baseOffset, int leaderEpoch) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[RecordBatch.HEADER_SIZE_BYTES]);
        bytes.putByte(RecordBatch.MAGIC_AT, RecordBatch.MAGIC);
        MutableRecordBatch empty = new MutableRecordBatch().wrap(bytes, 0);
        empty.baseOffset(baseOffset);
        empty.partitionLeaderEpoch(leaderEpoch);
        empty.removeRecords();
        empty.removeProducer();
        empty.maxTimestamp(TimestampType.CREATE_TIME, RecordBatch.NO_TIMESTAMP);
        return new BufferSlice(bytes, 0, RecordBatch.HEADER_SIZE_BYTES);
    }

    /** Updates the checksum. The size of the batch must have been validated. */
    public void sealCrc() {
        buffer.putInt(offset + RecordBatch.CRC_AT, (int) batch.computeCrc(), ByteOrder.BIG_ENDIAN);
    }
}
