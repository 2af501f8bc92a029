package dev.seedlog.machine;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/** Converts a state machine's records to and from the keys and values stored in an internal topic. */
public interface RecordCodec<T> {

    /**
     * Decodes a record. The result must not refer to the buffers of key and value.
     *
     * @param value null for a tombstone
     * @return null if the type of the key is unknown
     * @throws dev.seedlog.wire.WireFormatException if key or value is malformed
     */
    @Nullable T read(BufferSlice key, @Nullable BufferSlice value);

    /** Encodes the key. */
    void writeKey(T record, WireWriter out);

    /**
     * Encodes the value.
     *
     * @return false for a tombstone
     */
    boolean writeValue(T record, WireWriter out);

    /** The record as a part of a producer's transaction. A topic without such records leaves it as it is. */
    default T inTransaction(T record, ProducerIdAndEpoch producer) {
        return record;
    }

    /** The producer whose transaction a record belongs to; null if it belongs to none. */
    default @Nullable ProducerIdAndEpoch producerOf(T record) {
        return null;
    }
}
