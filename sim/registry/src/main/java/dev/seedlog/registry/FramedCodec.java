package dev.seedlog.registry;

import dev.seedlog.registry.Subjects.Version;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts keys and values between JSON and Confluent's wire format: a zero byte, a schema id of four bytes, and the
 * encoded data. An instance caches parsed schemas, so use it for one batch of records. Not thread-safe.
 */
public final class FramedCodec {

    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    private final RegistryApi api;
    private final Map<Integer, ParsedSchema> parsed = new HashMap<>();

    FramedCodec(RegistryApi api) {
        this.api = api;
    }

    /**
     * Returns the data as JSON, or null if it does not start with the wire format's header.
     *
     * @throws IllegalArgumentException with the reason why the data cannot be decoded
     */
    public @Nullable String decode(byte[] data) {
        if (data.length < HEADER_BYTES || data[0] != 0) {
            return null;
        }
        int id = ByteBuffer.wrap(data).getInt(1);
        try {
            return schemaOf(id).decode(Arrays.copyOfRange(data, HEADER_BYTES, data.length)).toString();
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw new IllegalArgumentException("failed to decode the data with schema " + id + ": " + reasonOf(e), e);
        }
    }

    /**
     * Encodes a JSON value with the latest schema of a subject.
     *
     * @throws IllegalArgumentException if there is no such subject, or the value does not fit the schema
     */
    public byte[] encode(String subject, String json) {
        try {
            Version latest = api.latest(subject);
            byte[] data = schemaOf(latest.id()).encode(Json.parse(json));
            return ByteBuffer.allocate(HEADER_BYTES + data.length).put((byte) 0).putInt(latest.id()).put(data).array();
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw new IllegalArgumentException("failed to encode a value for '" + subject + "': " + reasonOf(e), e);
        }
    }

    private ParsedSchema schemaOf(int id) {
        return parsed.computeIfAbsent(id, unseen -> api.schema(id).parse());
    }

    private static String reasonOf(Throwable failure) {
        if (failure instanceof StackOverflowError) {
            return "it is nested too deeply";
        } else if (failure instanceof EOFException && failure.getMessage() == null) {
            return "it ends too early";
        }
        return String.valueOf(failure.getMessage());
    }
}
