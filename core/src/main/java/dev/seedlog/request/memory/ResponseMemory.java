package dev.seedlog.request.memory;

import dev.seedlog.wire.WireEncodingException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/** Estimates the heap usage of a response that has not been encoded yet. */
public final class ResponseMemory {

    /** The estimate for an element of an array, without its strings and bytes. */
    private static final int OBJECT_BYTES = 96;

    private ResponseMemory() {
    }

    /**
     * The memory of a response or of a part of one, without its file regions.
     *
     * @param response null takes no memory
     * @param maxEncodedBytes the encoded size at which measuring stops
     */
    public static long of(@Nullable WireMessage response, short version, long maxEncodedBytes) {
        if (response == null) {
            return 0;
        }
        WireWriter measure = WireWriter.measuring().limitMemory(maxEncodedBytes);
        try {
            response.write(measure, version);
        } catch (WireEncodingException e) {
            // The request fails when its response is sent. Until then, the part that was measured counts.
        }
        return OBJECT_BYTES * measure.objects() + measure.bufferedBytes();
    }
}
