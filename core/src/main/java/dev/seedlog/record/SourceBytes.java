package dev.seedlog.record;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.LateInit;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Supplies compressed input as byte array ranges, the input form that all compression libraries accept. Data in a
 * direct buffer is copied to an array in chunks.
 */
final class SourceBytes {

    private final ScratchArray staged = new ScratchArray();

    @LateInit
    private DirectBuffer buffer;
    private int position;
    private int end;
    private byte @Nullable [] array;
    private int arrayOffset;

    void wrap(DirectBuffer source, int offset, int lengthBytes) {
        source.boundsCheck(offset, lengthBytes);
        buffer = source;
        position = offset;
        end = offset + lengthBytes;
    }

    void release(int keptBytes) {
        wrap(BufferSlice.EMPTY.buffer(), 0, 0);
        array = null;
        staged.trim(keptBytes);
    }

    int remaining() {
        return end - position;
    }

    int takeByte() {
        need(1);
        return buffer.getByte(position++) & 0xFF;
    }

    /** Makes the next {@code lengthBytes} bytes available in {@link #array()} at {@link #arrayOffset()}. */
    void take(int lengthBytes) {
        need(lengthBytes);
        array = buffer.byteArray();
        if (array != null) {
            arrayOffset = buffer.wrapAdjustment() + position;
        } else {
            array = staged.atLeast(lengthBytes);
            arrayOffset = 0;
            buffer.getBytes(position, array, 0, lengthBytes);
        }
        position += lengthBytes;
    }

    /** Returns the last bytes of the current range to the input. */
    void giveBack(int lengthBytes) {
        position -= lengthBytes;
    }

    void skip(int lengthBytes) {
        need(lengthBytes);
        position += lengthBytes;
    }

    int takeIntLittleEndian() {
        need(Integer.BYTES);
        int value = buffer.getInt(position, ByteOrder.LITTLE_ENDIAN);
        position += Integer.BYTES;
        return value;
    }

    int takeIntBigEndian() {
        need(Integer.BYTES);
        int value = buffer.getInt(position, ByteOrder.BIG_ENDIAN);
        position += Integer.BYTES;
        return value;
    }

    byte[] array() {
        return requireNonNull(array);
    }

    int arrayOffset() {
        return arrayOffset;
    }

    private void need(int lengthBytes) {
        if (lengthBytes < 0 || lengthBytes > end - position) {
            throw new BadBatchException(BatchError.INVALID, "the compressed records end early: " + lengthBytes + " more"
                    + " bytes are needed, " + (end - position) + " are available");
        }
    }
}
