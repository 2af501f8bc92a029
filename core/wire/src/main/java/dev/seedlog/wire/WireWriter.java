package dev.seedlog.wire;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;
import dev.seedlog.base.Outbound;
import dev.seedlog.base.Uuid;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes Kafka protocol types to a buffer, or computes their encoded size without writing. File regions are not copied:
 * {@link #addTo} inserts them into the outgoing message at the correct positions.
 *
 * <p>Every method throws {@link WireEncodingException} with the field's name if the value cannot be encoded. A reused
 * writer does not allocate.
 */
public final class WireWriter {

    private static final int TRUNCATED_MESSAGE_CHARS = 1_000;
    private static final int VARINT_BITS = 7;
    private static final int VARINT_MORE = 0x80;

    private @Nullable MutableDirectBuffer buffer;
    private int start;
    private int position;
    private int maxTag = Integer.MAX_VALUE;
    private long objects;
    private long maxBufferedBytes = Integer.MAX_VALUE;
    private final List<FileRegion> regions = new ArrayList<>(0);
    private int[] regionPositions = new int[0];

    /** A writer that only computes the size. */
    public static WireWriter measuring() {
        return new WireWriter();
    }

    /** Starts to write to an expandable buffer at {@code offset}. */
    public WireWriter wrap(MutableDirectBuffer target, int offset) {
        buffer = target;
        start = offset;
        position = offset;
        objects = 0;
        regions.clear();
        return this;
    }

    /** Rejects messages with more than about so many {@link #bufferedBytes()}, before the buffer grows for them. */
    public WireWriter limitMemory(long maxBytes) {
        maxBufferedBytes = Math.min(maxBytes, Integer.MAX_VALUE);
        return this;
    }

    private void checkCapacity(int moreBytes, String field) {
        if ((long) bufferedBytes() + moreBytes > maxBufferedBytes) {
            throw new MessageTooLargeException(field, maxBufferedBytes);
        }
    }

    /** The number of bytes written, including file regions. */
    public int sizeBytes() {
        int size = bufferedBytes();
        for (int i = 0; i < regions.size(); i++) {
            size = Math.addExact(size, regions.get(i).sizeBytes());
        }
        return size;
    }

    /** The number of bytes in the buffer, without file regions. */
    public int bufferedBytes() {
        return position - start;
    }

    /** The number of elements written in all arrays, except in those of 4-byte numbers, which are no objects. */
    public long objects() {
        return objects;
    }

    /** Adds everything written to a message. The buffer must not change until it is sent. */
    public void addTo(Outbound out) {
        int from = start;
        for (int i = 0; i < regions.size(); i++) {
            int to = regionPositions[i];
            if (to > from) {
                out.add(requireNonNull(buffer), from, to - from);
            }
            out.add(regions.get(i));
            from = to;
        }
        if (position > from) {
            out.add(requireNonNull(buffer), from, position - from);
        }
    }

    /**
     * Reserves space for the size of a frame.
     *
     * @return the argument for {@link #endFrame}
     */
    public int beginFrame() {
        int mark = position;
        writeInt32(0);
        return mark;
    }

    /** Writes the size of the frame, including file regions. */
    public void endFrame(int mark) {
        int size = position - mark - Integer.BYTES;
        for (int i = 0; i < regions.size(); i++) {
            if (regionPositions[i] > mark) {
                size = Math.addExact(size, regions.get(i).sizeBytes());
            }
        }
        if (buffer != null) {
            buffer.putInt(mark, size, ByteOrder.BIG_ENDIAN);
        }
    }

    /** Writes a byte of 0 or 1. */
    public void writeBool(boolean value) {
        writeInt8((byte) (value ? 1 : 0));
    }

    /** Writes 1 byte. */
    public void writeInt8(byte value) {
        if (buffer != null) {
            buffer.putByte(position, value);
        }
        position += Byte.BYTES;
    }

    /** Writes 2 bytes. */
    public void writeInt16(short value) {
        if (buffer != null) {
            buffer.putShort(position, value, ByteOrder.BIG_ENDIAN);
        }
        position += Short.BYTES;
    }

    /** Writes an unsigned number of 2 bytes. */
    public void writeUint16(int value, String field) {
        if (value < 0 || value >>> Short.SIZE != 0) {
            throw new WireEncodingException(field, value + " is not between 0 and 65535");
        }
        writeInt16((short) value);
    }

    /** Writes 4 bytes. */
    public void writeInt32(int value) {
        if (buffer != null) {
            buffer.putInt(position, value, ByteOrder.BIG_ENDIAN);
        }
        position += Integer.BYTES;
    }

    /** Writes an unsigned number of 4 bytes. */
    public void writeUint32(long value, String field) {
        if (value < 0 || value >>> Integer.SIZE != 0) {
            throw new WireEncodingException(field, value + " is not between 0 and 4294967295");
        }
        writeInt32((int) value);
    }

    /** Writes 8 bytes. */
    public void writeInt64(long value) {
        if (buffer != null) {
            buffer.putLong(position, value, ByteOrder.BIG_ENDIAN);
        }
        position += Long.BYTES;
    }

    /** Writes 8 bytes of IEEE 754; the bits of a NaN are preserved. */
    public void writeFloat64(double value) {
        writeInt64(Double.doubleToRawLongBits(value));
    }

    /** Writes 16 bytes. */
    public void writeUuid(@Nullable Uuid value, String field) {
        if (value == null) {
            throw nullNotAllowed(field);
        }
        writeInt64(value.mostSignificantBits());
        writeInt64(value.leastSignificantBits());
    }

    /** Writes the 32 bits of an int as an unsigned varint of 1 to 5 bytes. */
    public void writeUnsignedVarint(int value) {
        int rest = value;
        while ((rest & -VARINT_MORE) != 0) {
            writeInt8((byte) (rest | VARINT_MORE));
            rest >>>= VARINT_BITS;
        }
        writeInt8((byte) rest);
    }

    /**
     * Writes a string in UTF-8. As in Kafka, a lone surrogate becomes a question mark. An error message that is too
     * long is truncated: it is only for people, and may quote a client's string of the maximum length.
     */
    public void writeString(boolean flexible, boolean nullable, @Nullable String value, String field) {
        if (value == null) {
            writeNullLength(flexible, nullable, Short.BYTES, field);
            return;
        }
        int length = utf8Length(value);
        if (length > WireReader.MAX_STRING_BYTES && field.endsWith("rrorMessage")) {
            writeString(flexible, nullable, value.substring(0, TRUNCATED_MESSAGE_CHARS) + "...", field);
            return;
        }
        if (length > WireReader.MAX_STRING_BYTES) {
            throw new StringTooLongException(field, length);
        }
        checkCapacity(length, field);
        if (flexible) {
            writeUnsignedVarint(length + 1);
        } else {
            writeInt16((short) length);
        }
        if (buffer != null && length == value.length()) {
            buffer.putStringWithoutLengthAscii(position, value);
        } else if (buffer != null) {
            buffer.putBytes(position, value.getBytes(StandardCharsets.UTF_8));
        }
        position += length;
    }

    public void writeBytes(boolean flexible, boolean nullable, @Nullable BufferSlice value, String field) {
        if (value == null) {
            writeNullLength(flexible, nullable, Integer.BYTES, field);
        } else {
            checkCapacity(value.lengthBytes(), field);
            writeLength(flexible, value.lengthBytes());
            copy(value);
        }
    }

    /** Writes records. Bytes are copied; a file region is only referenced. */
    public void writeRecords(boolean flexible, boolean nullable, @Nullable Payload value, String field) {
        if (value == null) {
            writeNullLength(flexible, nullable, Integer.BYTES, field);
            return;
        }
        writeLength(flexible, value.sizeBytes());
        if (value instanceof Payload.Bytes bytes) {
            copy(bytes.slice());
        } else if (value instanceof Payload.Region region) {
            remember(region.region());
        }
    }

    /**
     * Writes whether a nullable structure is present. Writes nothing if it is not nullable.
     *
     * @return whether to write the structure
     */
    public boolean writePresence(boolean nullable, boolean present, String field) {
        if (nullable) {
            writeInt8((byte) (present ? 1 : -1));
        } else if (!present) {
            throw nullNotAllowed(field);
        }
        return present;
    }

    /** Writes whether a nullable structure in a tagged field is present. The marker is a varint there. */
    public boolean writeTaggedPresence(boolean nullable, boolean present, String field) {
        if (nullable) {
            writeUnsignedVarint(present ? 1 : 0);
        } else if (!present) {
            throw nullNotAllowed(field);
        }
        return present;
    }

    /**
     * Writes the number of elements of an array.
     *
     * @return the number of elements to write; 0 for null
     */
    public int writeCount(boolean flexible, boolean nullable, @Nullable Collection<?> elements, String field) {
        if (elements == null) {
            writeNullLength(flexible, nullable, Integer.BYTES, field);
            return 0;
        }
        checkCapacity(elements.size(), field);
        objects += elements instanceof IntList ? 0 : elements.size();
        writeLength(flexible, elements.size());
        return elements.size();
    }

    /** Writes an array of 1-byte numbers. */
    public void writeInt8List(boolean flexible, boolean nullable, @Nullable List<Byte> list, String field) {
        int count = writeCount(flexible, nullable, list, field);
        for (int i = 0; i < count; i++) {
            writeInt8(requireNonNull(list).get(i));
        }
    }

    /** Writes an array of 2-byte numbers. */
    public void writeInt16List(boolean flexible, boolean nullable, @Nullable List<Short> list, String field) {
        int count = writeCount(flexible, nullable, list, field);
        for (int i = 0; i < count; i++) {
            writeInt16(requireNonNull(list).get(i));
        }
    }

    /** Writes an array of 4-byte numbers. */
    public void writeInt32List(boolean flexible, boolean nullable, @Nullable IntList list, String field) {
        int count = writeCount(flexible, nullable, list, field);
        for (int i = 0; i < count; i++) {
            writeInt32(requireNonNull(list).getInt(i));
        }
    }

    /** Writes an array of 8-byte numbers. */
    public void writeInt64List(boolean flexible, boolean nullable, @Nullable List<Long> list, String field) {
        int count = writeCount(flexible, nullable, list, field);
        for (int i = 0; i < count; i++) {
            writeInt64(requireNonNull(list).get(i));
        }
    }

    /** Writes an array of UUIDs. */
    public void writeUuidList(boolean flexible, boolean nullable, @Nullable List<Uuid> list, String field) {
        int count = writeCount(flexible, nullable, list, field);
        for (int i = 0; i < count; i++) {
            writeUuid(requireNonNull(list).get(i), field);
        }
    }

    /** Writes an array of strings. */
    public void writeStringList(boolean flexible, boolean nullable, @Nullable List<String> list, String field) {
        int count = writeCount(flexible, nullable, list, field);
        for (int i = 0; i < count; i++) {
            writeString(flexible, false, requireNonNull(list).get(i), field);
        }
    }

    /**
     * Starts a tagged field (KIP-482).
     *
     * @return the argument for {@link #endTag}
     */
    public int beginTag(int tag) {
        writeUnsignedVarint(tag);
        int mark = position;
        // Reserves one byte for the size, which is nearly always enough. Otherwise endTag moves the value.
        position += Byte.BYTES;
        return mark;
    }

    /** Ends a tagged field and writes its size. */
    public void endTag(int mark) {
        int valueAt = mark + Byte.BYTES;
        int length = position - valueAt;
        int sizeBytes = varintBytes(length);
        if (buffer != null && sizeBytes > Byte.BYTES) {
            // Grows the buffer first, because it must not be replaced while it is copied onto itself.
            buffer.putByte(position + sizeBytes - 2 * Byte.BYTES, (byte) 0);
            buffer.putBytes(mark + sizeBytes, buffer, valueAt, length);
        }
        int end = mark + sizeBytes + length;
        position = mark;
        writeUnsignedVarint(length);
        position = end;
    }

    /** Leaves unknown fields with higher tags out of all later messages. */
    public WireWriter skipTagsAbove(int tag) {
        maxTag = tag;
        return this;
    }

    /** The number of these unknown tagged fields that are written. */
    public int countUnknownTags(List<UnknownTaggedField> fields) {
        int count = fields.size();
        while (count > 0 && fields.get(count - 1).tag() > maxTag) {
            count--;
        }
        return count;
    }

    /**
     * Writes the unknown tagged fields from index {@code from} whose tags are lower than the known tag {@code below}.
     *
     * @return the index of the next field
     */
    public int writeUnknownTags(List<UnknownTaggedField> fields, int from, int below, String field) {
        int next = from;
        int count = countUnknownTags(fields);
        while (next < count && fields.get(next).tag() < below) {
            byte[] value = fields.get(next).value();
            writeUnsignedVarint(fields.get(next).tag());
            writeUnsignedVarint(value.length);
            if (buffer != null) {
                buffer.putBytes(position, value);
            }
            position += value.length;
            next++;
        }
        if (next < fields.size() && fields.get(next).tag() == below) {
            throw new WireEncodingException(field, "tag " + below + " is set twice");
        }
        return next;
    }

    private void writeNullLength(boolean flexible, boolean nullable, int lengthFieldBytes, String field) {
        if (!nullable) {
            throw nullNotAllowed(field);
        }
        if (flexible) {
            writeUnsignedVarint(0);
        } else if (lengthFieldBytes == Short.BYTES) {
            writeInt16((short) -1);
        } else {
            writeInt32(-1);
        }
    }

    private void writeLength(boolean flexible, int length) {
        if (flexible) {
            writeUnsignedVarint(length + 1);
        } else {
            writeInt32(length);
        }
    }

    private void remember(FileRegion region) {
        if (regions.size() == regionPositions.length) {
            regionPositions = Arrays.copyOf(regionPositions, 2 * regionPositions.length + 1);
        }
        regionPositions[regions.size()] = position;
        regions.add(region);
    }

    private void copy(BufferSlice bytes) {
        if (buffer != null) {
            buffer.putBytes(position, bytes.buffer(), bytes.offset(), bytes.lengthBytes());
        }
        position += bytes.lengthBytes();
    }

    private static WireEncodingException nullNotAllowed(String field) {
        return new WireEncodingException(field, "is null, which this version does not allow");
    }

    private static int varintBytes(int value) {
        int bytes = 1;
        for (int rest = value >>> VARINT_BITS; rest != 0; rest >>>= VARINT_BITS) {
            bytes++;
        }
        return bytes;
    }

    /** The length of a string in UTF-8. */
    static int utf8Length(String text) {
        int length = text.length();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 0x80) {
                continue;
            }
            if (c < 0x800) {
                length += 1;
            } else if (!Character.isSurrogate(c)) {
                length += 2;
            } else if (Character.isHighSurrogate(c) && i + 1 < text.length()
                    && Character.isLowSurrogate(text.charAt(i + 1))) {
                // A surrogate pair has two chars and four bytes.
                length += 2;
                i++;
            }
        }
        return length;
    }
}
