package dev.seedlog.request.memory;

import dev.seedlog.machine.CompositeResult;
import dev.seedlog.wire.UnsupportedVersionException;
import dev.seedlog.wire.WireEncodingException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireWriter;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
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

    /** The memory of a controller or coordinator command's result. See {@link CompositeResult}. */
    public static long ofResult(@Nullable Object result, short version) {
        if (result instanceof WireMessage message) {
            return ofMessage(message, version);
        } else if (result instanceof CompositeResult composite) {
            return ofResult(composite.parts(), version);
        } else if (result instanceof Optional<?> optional) {
            return ofResult(optional.orElse(null), version);
        } else if (result instanceof Map<?, ?> map) {
            return ofResult(map.values(), version);
        }
        long bytes = 0;
        if (result instanceof Collection<?> elements) {
            for (Object element : elements) {
                bytes += OBJECT_BYTES + ofResult(element, version);
            }
        }
        return bytes;
    }

    /** A result can be a message of another API, which need not have the request's version. */
    private static long ofMessage(WireMessage message, short version) {
        try {
            return of(message, version, Long.MAX_VALUE);
        } catch (UnsupportedVersionException e) {
            return of(message, e.lowestVersion(), Long.MAX_VALUE);
        }
    }
}
