package dev.seedlog.wire;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.Uuid;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads Kafka protocol types from a buffer. Every length and count is checked against the remaining bytes before memory
 * is allocated, so memory use is at most proportional to the frame size. The decoded message can still need more than
 * 100 times the frame size, so the reader also estimates heap usage and can enforce a memory limit.
 *
 * <p>Every method throws {@link WireFormatException} with the field's name if the bytes are invalid. Numbers are
 * big-endian. In {@code flexible} versions (KIP-482), lengths are varints of length + 1, and 0 means null.
 */
public final class WireReader {

    /** The largest length of a string. */
    static final int MAX_STRING_BYTES = Short.MAX_VALUE;
    /** The size of a replacement character in UTF-8. */
    private static final int REPLACEMENT_BYTES = 3;

    private static final int MAX_VARINT_BYTES = 5;
    private static final int VARINT_BITS = 7;
    private static final int VARINT_MORE = 0x80;
    private static final int MIN_TAGGED_FIELD_BYTES = 2;

    /** The estimate for an element of an array: its object, what a handler makes of it, its part of the response. */
    private static final int ELEMENT_BYTES = 256;
    /** The estimate for a byte of a string or of a field of bytes, which handlers copy and responses repeat. */
    private static final int COPIES = 4;

    @LateInit
    private DirectBuffer buffer;
    private int start;
    private int position;
    private int limit;
    private long memoryBytes;
    private long maxMemoryBytes;
    private long elementsLeft;
    private int maxTag = Integer.MAX_VALUE;

    /**
     * Starts to read {@code lengthBytes} bytes at {@code offset}.
     *
     * @throws IndexOutOfBoundsException if the range exceeds the buffer
     */
    public WireReader wrap(DirectBuffer source, int offset, int lengthBytes) {
        source.boundsCheck(offset, lengthBytes);
        buffer = source;
        start = offset;
        position = offset;
        limit = offset + lengthBytes;
        memoryBytes = 0;
        maxMemoryBytes = Long.MAX_VALUE;
        elementsLeft = Long.MAX_VALUE;
        return this;
    }

    /** Rejects the message as soon as {@link #memoryBytes()} would exceed a limit, until the next {@code wrap}. */
    public WireReader limitMemory(long maxBytes) {
        maxMemoryBytes = maxBytes;
        return this;
    }

    /** Rejects the message if all its arrays together have more elements, until the next {@code wrap}. */
    public WireReader limitElements(int maxElements) {
        elementsLeft = maxElements;
        return this;
    }

    /** The estimated memory for handling what was read. Records do not count, because they stay in their buffer. */
    public long memoryBytes() {
        return memoryBytes;
    }

    /** Starts to read a slice. */
    public WireReader wrap(BufferSlice slice) {
        return wrap(slice.buffer(), slice.offset(), slice.lengthBytes());
    }

    /** The number of remaining bytes. */
    public int remaining() {
        return limit - position;
    }

    /** The number of bytes read. */
    public int position() {
        return position - start;
    }

    /** Checks that all bytes were read. */
    public void requireEnd(String message) {
        if (position != limit) {
            throw malformed(message, remaining() + " bytes follow the end of the message");
        }
    }

    /** Reads a boolean: any byte except 0 is true. */
    public boolean readBool(String field) {
        return readInt8(field) != 0;
    }

    /** Reads 1 byte. */
    public byte readInt8(String field) {
        return buffer.getByte(take(Byte.BYTES, field));
    }

    /** Reads 2 bytes. */
    public short readInt16(String field) {
        return buffer.getShort(take(Short.BYTES, field), ByteOrder.BIG_ENDIAN);
    }

    /** Returns the next 2 bytes without consuming them. */
    public short peekInt16(String field) {
        short value = readInt16(field);
        position -= Short.BYTES;
        return value;
    }

    /** Reads an unsigned number of 2 bytes. */
    public int readUint16(String field) {
        return Short.toUnsignedInt(readInt16(field));
    }

    /** Reads 4 bytes. */
    public int readInt32(String field) {
        return buffer.getInt(take(Integer.BYTES, field), ByteOrder.BIG_ENDIAN);
    }

    /** Reads an unsigned number of 4 bytes. */
    public long readUint32(String field) {
        return Integer.toUnsignedLong(readInt32(field));
    }

    /** Reads 8 bytes. */
    public long readInt64(String field) {
        return buffer.getLong(take(Long.BYTES, field), ByteOrder.BIG_ENDIAN);
    }

    /** Reads 8 bytes of IEEE 754. */
    public double readFloat64(String field) {
        return Double.longBitsToDouble(readInt64(field));
    }

    /** Reads 16 bytes. */
    public Uuid readUuid(String field) {
        int at = take(2 * Long.BYTES, field);
        long max = buffer.getLong(at, ByteOrder.BIG_ENDIAN);
        long min = buffer.getLong(at + Long.BYTES, ByteOrder.BIG_ENDIAN);
        return max == 0 && min == 0 ? Uuid.ZERO : new Uuid(max, min);
    }

    /** Reads an unsigned varint of 1 to 5 bytes, as the 32 bits of an int. */
    public int readUnsignedVarint(String field) {
        int value = 0;
        for (int i = 0; i < MAX_VARINT_BYTES; i++) {
            byte part = readInt8(field);
            value |= (part & (VARINT_MORE - 1)) << (i * VARINT_BITS);
            if ((part & VARINT_MORE) == 0) {
                return value;
            }
        }
        throw malformed(field, "a varint is longer than " + MAX_VARINT_BYTES + " bytes");
    }

    /**
     * Reads a string. As in Kafka, invalid UTF-8 becomes replacement characters. These are longer than what they
     * replace, but each string that is read can be written.
     */
    public @Nullable String readString(boolean flexible, boolean nullable, String field) {
        int length = checkedLength(flexible ? compactLength(field) : readInt16(field), nullable, field);
        if (length > MAX_STRING_BYTES) {
            throw malformed(field, "a string of " + length + " bytes is longer than " + MAX_STRING_BYTES);
        }
        if (length <= 0) {
            return length == 0 ? "" : null;
        }
        int at = take(length, field);
        count((long) COPIES * length, field);
        byte[] utf8 = new byte[length];
        buffer.getBytes(at, utf8);
        String text = new String(utf8, StandardCharsets.UTF_8);
        if (length > MAX_STRING_BYTES / REPLACEMENT_BYTES && WireWriter.utf8Length(text) > MAX_STRING_BYTES) {
            throw malformed(field, "a string of " + length + " bytes is not valid UTF-8");
        }
        return text;
    }

    /** Reads bytes as a view of the buffer. */
    public @Nullable BufferSlice readBytes(boolean flexible, boolean nullable, String field) {
        BufferSlice bytes = readView(flexible, nullable, field);
        count(bytes == null ? 0 : (long) COPIES * bytes.lengthBytes(), field);
        return bytes;
    }

    private @Nullable BufferSlice readView(boolean flexible, boolean nullable, String field) {
        int length = checkedLength(flexible ? compactLength(field) : readInt32(field), nullable, field);
        if (length <= 0) {
            return length == 0 ? BufferSlice.EMPTY : null;
        }
        return new BufferSlice(buffer, take(length, field), length);
    }

    /** Reads records as a view of the buffer. */
    public @Nullable Payload readRecords(boolean flexible, boolean nullable, String field) {
        BufferSlice bytes = readView(flexible, nullable, field);
        return bytes == null ? null : Payload.of(bytes);
    }

    /** Reads whether a nullable structure is present. Reads nothing if it is not nullable. */
    public boolean readPresence(boolean nullable, String field) {
        return !nullable || readInt8(field) >= 0;
    }

    /** Reads whether a nullable structure in a tagged field is present. The marker is a varint there. */
    public boolean readTaggedPresence(boolean nullable, String field) {
        return !nullable || readUnsignedVarint(field) > 0;
    }

    /**
     * Reads the number of elements of an array; -1 for null.
     *
     * @param minElementBytes the smallest size of an element; a larger count than fits is rejected
     */
    public int readCount(boolean flexible, boolean nullable, int minElementBytes, String field) {
        int count = flexible ? compactLength(field) : readInt32(field);
        if (count < 0) {
            return checkedLength(count, nullable, field);
        }
        if (count > remaining() / minElementBytes) {
            throw malformed(field, count + " elements do not fit in the " + remaining() + " bytes that are left");
        }
        if (count > elementsLeft) {
            throw malformed(field, "has " + count + " elements, but the message may only have " + elementsLeft
                    + " more; send smaller requests");
        }
        elementsLeft -= count;
        count((long) ELEMENT_BYTES * count, field);
        return count;
    }

    /** Reads an array of 1-byte numbers. */
    public @Nullable List<Byte> readInt8List(boolean flexible, boolean nullable, String field) {
        int count = readCount(flexible, nullable, Byte.BYTES, field);
        if (count <= 0) {
            return count == 0 ? FixedList.empty() : null;
        }
        FixedList.Filler<Byte> list = new FixedList.Filler<>(count);
        for (int i = 0; i < count; i++) {
            list.add(readInt8(field));
        }
        return list.finish();
    }

    /** Reads an array of 2-byte numbers. */
    public @Nullable List<Short> readInt16List(boolean flexible, boolean nullable, String field) {
        int count = readCount(flexible, nullable, Short.BYTES, field);
        if (count <= 0) {
            return count == 0 ? FixedList.empty() : null;
        }
        FixedList.Filler<Short> list = new FixedList.Filler<>(count);
        for (int i = 0; i < count; i++) {
            list.add(readInt16(field));
        }
        return list.finish();
    }

    /** Reads an array of 4-byte numbers. */
    public @Nullable IntList readInt32List(boolean flexible, boolean nullable, String field) {
        int count = readCount(flexible, nullable, Integer.BYTES, field);
        if (count <= 0) {
            return count == 0 ? IntList.empty() : null;
        }
        int[] values = new int[count];
        for (int i = 0; i < count; i++) {
            values[i] = readInt32(field);
        }
        return IntList.owning(values);
    }

    /** Reads an array of 8-byte numbers. */
    public @Nullable List<Long> readInt64List(boolean flexible, boolean nullable, String field) {
        int count = readCount(flexible, nullable, Long.BYTES, field);
        if (count <= 0) {
            return count == 0 ? FixedList.empty() : null;
        }
        FixedList.Filler<Long> list = new FixedList.Filler<>(count);
        for (int i = 0; i < count; i++) {
            list.add(readInt64(field));
        }
        return list.finish();
    }

    /** Reads an array of UUIDs. */
    public @Nullable List<Uuid> readUuidList(boolean flexible, boolean nullable, String field) {
        int count = readCount(flexible, nullable, 2 * Long.BYTES, field);
        if (count <= 0) {
            return count == 0 ? FixedList.empty() : null;
        }
        FixedList.Filler<Uuid> list = new FixedList.Filler<>(count);
        for (int i = 0; i < count; i++) {
            list.add(readUuid(field));
        }
        return list.finish();
    }

    /** Reads an array of strings. */
    public @Nullable List<String> readStringList(boolean flexible, boolean nullable, String field) {
        int count = readCount(flexible, nullable, flexible ? Byte.BYTES : Short.BYTES, field);
        if (count <= 0) {
            return count == 0 ? FixedList.empty() : null;
        }
        FixedList.Filler<String> list = new FixedList.Filler<>(count);
        for (int i = 0; i < count; i++) {
            list.add(requireNonNull(readString(flexible, false, field)));
        }
        return list.finish();
    }

    /** Reads the number of tagged fields (KIP-482) at the end of a structure. */
    public int readTagCount(String field) {
        int count = readUnsignedVarint(field);
        if (count < 0 || count > remaining() / MIN_TAGGED_FIELD_BYTES) {
            throw malformed(field, Integer.toUnsignedString(count) + " tagged fields do not fit in the "
                    + remaining() + " bytes that are left");
        }
        count((long) ELEMENT_BYTES * count, field);
        return count;
    }

    /** Reads the tag of a tagged field. */
    public int readTag(String field) {
        int tag = readUnsignedVarint(field);
        if (tag < 0) {
            throw malformed(field, "tag " + Integer.toUnsignedString(tag) + " is too large");
        }
        return tag;
    }

    /**
     * Reads the size of a tagged field, and limits the reader to it until {@link #endTag}.
     *
     * @return the argument for {@link #endTag}
     */
    public int beginTag(String field) {
        int size = readUnsignedVarint(field);
        if (size < 0 || size > remaining()) {
            throw malformed(field, "a tagged field of " + Integer.toUnsignedString(size)
                    + " bytes is longer than the " + remaining() + " that are left");
        }
        int outerLimit = limit;
        limit = position + size;
        return outerLimit;
    }

    /** Checks that the value of a tagged field was read completely. */
    public void endTag(int outerLimit, String field) {
        if (position != limit) {
            throw malformed(field, "a tagged field is " + remaining() + " bytes longer than its value");
        }
        limit = outerLimit;
    }

    /** Drops unknown fields with higher tags from all later messages. */
    public WireReader skipTagsAbove(int tag) {
        maxTag = tag;
        return this;
    }

    /** Reads an unknown tagged field into the list of its structure, which is null while it is empty. */
    public FixedList.@Nullable Growing<UnknownTaggedField> addUnknownTag(
            FixedList.@Nullable Growing<UnknownTaggedField> fields, int tag) {
        UnknownTaggedField field = readUnknownTag(tag);
        return tag > maxTag ? fields : FixedList.Growing.add(fields, field);
    }

    /** Reads the value of an unknown tagged field. */
    public UnknownTaggedField readUnknownTag(int tag) {
        count((long) COPIES * remaining(), "an unknown tagged field");
        byte[] value = new byte[remaining()];
        buffer.getBytes(position, value);
        position = limit;
        return new UnknownTaggedField(tag, value);
    }

    /** An exception with the field and the current position. */
    public WireFormatException malformed(String field, String what) {
        return new WireFormatException(field, position(), what);
    }

    private void count(long moreMemoryBytes, String field) {
        memoryBytes += moreMemoryBytes;
        if (memoryBytes > maxMemoryBytes) {
            throw malformed(field, "needs more than the " + maxMemoryBytes + " bytes of memory that one request may"
                    + " take; send smaller requests, or give the node a larger heap");
        }
    }

    private int compactLength(String field) {
        int plusOne = readUnsignedVarint(field);
        if (plusOne < 0) {
            throw malformed(field, "length " + (Integer.toUnsignedLong(plusOne) - 1) + " is too large");
        }
        return plusOne - 1;
    }

    private int checkedLength(int length, boolean nullable, String field) {
        if (length >= 0) {
            return length;
        }
        if (length != -1) {
            throw malformed(field, "length " + length + " is negative");
        }
        if (!nullable) {
            throw malformed(field, "is null, which this version does not allow");
        }
        return -1;
    }

    /**
     * Skips {@code length} bytes after checking that they exist.
     *
     * @return their position
     */
    private int take(int length, String field) {
        if (length > remaining()) {
            throw malformed(field, "needs " + length + " bytes, and " + remaining() + " are left");
        }
        int at = position;
        position += length;
        return at;
    }
}
