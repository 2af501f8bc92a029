package dev.seedlog.server.pipeline;

import dev.seedlog.base.BufferSlice;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * A received request before decoding. Every header starts with the API key, the version and the correlation id.
 *
 * @param buffer valid during the current event loop iteration, or while the request is handled
 */
record RequestFrame(DirectBuffer buffer, int offset, int lengthBytes) {

    private static final int VERSION_OFFSET = Short.BYTES;
    private static final int CORRELATION_ID_OFFSET = VERSION_OFFSET + Short.BYTES;
    private static final int SMALLEST_BYTES = CORRELATION_ID_OFFSET + Integer.BYTES;

    /** Checks that the frame has a header. */
    RequestFrame {
        if (lengthBytes < SMALLEST_BYTES) {
            throw new InvalidRequestException("a request of " + lengthBytes + " bytes has no header");
        }
    }

    short apiKey() {
        return buffer.getShort(offset, ByteOrder.BIG_ENDIAN);
    }

    short version() {
        return buffer.getShort(offset + VERSION_OFFSET, ByteOrder.BIG_ENDIAN);
    }

    int correlationId() {
        return buffer.getInt(offset + CORRELATION_ID_OFFSET, ByteOrder.BIG_ENDIAN);
    }

    BufferSlice bytes() {
        return new BufferSlice(buffer, offset, lengthBytes);
    }
}
