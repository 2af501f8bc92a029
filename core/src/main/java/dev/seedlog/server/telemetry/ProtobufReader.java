package dev.seedlog.server.telemetry;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.WireFormatException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Reads fields from an encoded Protocol Buffers message in place, by field number. Each lookup scans from the start of
 * the message, because fields can appear in any order. All lengths are bounds-checked.
 */
final class ProtobufReader {

    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int LENGTH_DELIMITED = 2;
    private static final int FIXED_32 = 5;
    private static final int TYPE_BITS = 3;
    private static final int TYPE_MASK = 7;
    private static final int VARINT_BITS = 7;
    private static final int VARINT_MASK = 0x7F;
    private static final int LONGEST_TEXT_BYTES = 256;

    private final DirectBuffer buffer;
    private final int start;
    private final int end;
    private int position;
    private long field;
    private int type;

    ProtobufReader(BufferSlice message) {
        this(message.buffer(), message.offset(), message.lengthBytes());
    }

    private ProtobufReader(DirectBuffer buffer, int start, int lengthBytes) {
        this.buffer = buffer;
        this.start = start;
        this.end = start + lengthBytes;
    }

    /** Reads all messages of a repeated field. */
    void forEach(int wanted, Consumer<ProtobufReader> reader) {
        position = start;
        while (next()) {
            if (field == wanted) {
                reader.accept(readMessage());
            } else {
                skip();
            }
        }
    }

    /** Goes to a field, to read it next. Returns false if the message does not have it. */
    boolean find(int wanted) {
        position = start;
        while (next()) {
            if (field == wanted) {
                return true;
            }
            skip();
        }
        return false;
    }

    /** The number in a field, 0 if it is not there. */
    long number(int wanted) {
        return find(wanted) ? readVarint() : 0;
    }

    /** The text in a field, empty if it is not there. Only the first 256 bytes of a text are used. */
    String text(int wanted) {
        if (!find(wanted)) {
            return "";
        }
        int lengthBytes = readLength();
        byte[] bytes = new byte[Math.min(lengthBytes, LONGEST_TEXT_BYTES)];
        buffer.getBytes(position, bytes);
        position += lengthBytes;
        return new String(bytes, StandardCharsets.UTF_8);
    }

    long readVarint() {
        require(VARINT);
        return varint();
    }

    long readFixed64() {
        require(FIXED_64);
        need(Long.BYTES);
        long value = buffer.getLong(position, ByteOrder.LITTLE_ENDIAN);
        position += Long.BYTES;
        return value;
    }

    double readDouble() {
        return Double.longBitsToDouble(readFixed64());
    }

    ProtobufReader readMessage() {
        int lengthBytes = readLength();
        ProtobufReader message = new ProtobufReader(buffer, position, lengthBytes);
        position += lengthBytes;
        return message;
    }

    private boolean next() {
        if (position == end) {
            return false;
        }
        long tag = varint();
        field = tag >>> TYPE_BITS;
        type = (int) tag & TYPE_MASK;
        return true;
    }

    private void skip() {
        switch (type) {
            case VARINT -> varint();
            case FIXED_64 -> advance(Long.BYTES);
            case LENGTH_DELIMITED -> advance(readLength());
            case FIXED_32 -> advance(Integer.BYTES);
            default -> throw malformed("a field has type " + type);
        }
    }

    private int readLength() {
        require(LENGTH_DELIMITED);
        long lengthBytes = varint();
        need(lengthBytes);
        return (int) lengthBytes;
    }

    private long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += VARINT_BITS) {
            need(1);
            byte next = buffer.getByte(position++);
            value |= (long) (next & VARINT_MASK) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw malformed("a number has more than 10 bytes");
    }

    private void advance(int lengthBytes) {
        need(lengthBytes);
        position += lengthBytes;
    }

    private void require(int expected) {
        if (type != expected) {
            throw malformed("field " + field + " has type " + type + ", not " + expected);
        }
    }

    private void need(long lengthBytes) {
        if (lengthBytes < 0 || lengthBytes > end - position) {
            throw malformed(lengthBytes + " more bytes are needed, but only " + (end - position) + " remain");
        }
    }

    private WireFormatException malformed(String what) {
        return new WireFormatException("telemetry", position, what);
    }
}
