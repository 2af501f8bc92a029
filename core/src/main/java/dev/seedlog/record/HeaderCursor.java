package dev.seedlog.record;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Iterates over a record's headers, which {@link RecordReader} has validated. */
public final class HeaderCursor {

    @LateInit
    private DirectBuffer buffer;
    private int position;
    private int left;
    private int keyOffset;
    private int keyLength;
    private int valueOffset;
    private int valueLength;

    HeaderCursor() {
    }

    HeaderCursor wrap(DirectBuffer headers, int offset, int count) {
        buffer = headers;
        position = offset;
        left = count;
        return this;
    }

    /**
     * Advances to the next header.
     *
     * @return false if there is none
     */
    public boolean next() {
        if (left == 0) {
            return false;
        }
        left--;
        keyLength = readVarint();
        keyOffset = position;
        position += keyLength;
        valueLength = Math.max(Varints.NULL_LENGTH, readVarint());
        valueOffset = position;
        position += Math.max(0, valueLength);
        return true;
    }

    private int readVarint() {
        int value = 0;
        int shift = 0;
        while (true) {
            byte next = buffer.getByte(position++);
            value |= (next & 0x7F) << shift;
            if (next >= 0) {
                return (value >>> 1) ^ -(value & 1);
            }
            shift += 7;
        }
    }

    /** The buffer that contains the header. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** The position of the key (UTF-8) in {@link #buffer()}. */
    public int keyOffset() {
        return keyOffset;
    }

    public int keyLength() {
        return keyLength;
    }

    /** The position of the value in {@link #buffer()}. */
    public int valueOffset() {
        return valueOffset;
    }

    /** The length of the value, or -1 for null. */
    public int valueLength() {
        return valueLength;
    }

    public String key() {
        byte[] bytes = new byte[keyLength];
        buffer.getBytes(keyOffset, bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** The value. */
    public @Nullable BufferSlice value() {
        return valueLength < 0 ? null : new BufferSlice(buffer, valueOffset, valueLength);
    }
}
