package dev.seedlog.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.json.JsonException;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.client.produce.ProducerRecord;
import dev.seedlog.record.RecordHeader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts records to and from JSON objects. Valid UTF-8 is represented as a string. Other data is Base64-encoded, and
 * the field name gets the suffix {@code _base64}.
 */
public final class RecordJson {

    private static final String BASE64 = "_base64";
    private static final String KEY = "key";
    private static final String VALUE = "value";
    private static final String HEADERS = "headers";
    private static final String TIMESTAMP = "timestamp";

    private RecordJson() {
    }

    public static JsonObject write(TopicPartition partition, long offset, ProducerRecord record) {
        JsonObject object = new JsonObject().put("topic", partition.topic()).put("partition", partition.partition())
                .put("offset", offset).put(TIMESTAMP, record.timestampMs());
        putBytes(object, KEY, record.key());
        putBytes(object, VALUE, record.value());
        return object.put(HEADERS, record.headers().stream()
                .map(header -> putBytes(new JsonObject().put(KEY, header.key()), VALUE, header.value())).toList());
    }

    /**
     * Reads key, value, headers and timestamp. The record's position in its source topic is ignored.
     *
     * @param defaults supplies the parts that are missing from the JSON object
     * @throws JsonException if the text is not a valid JSON record
     */
    static ProducerRecord read(byte[] text, ProducerRecord defaults) {
        String decoded = decode(text);
        if (decoded == null) {
            throw new JsonException("not UTF-8");
        }
        return read(JsonObject.parse(decoded), defaults);
    }

    /** Like {@link #read(byte[], ProducerRecord)}, for an object that is already parsed. */
    public static ProducerRecord read(JsonObject object, ProducerRecord defaults) {
        if (!object.has(VALUE) && !object.has(VALUE + BASE64)) {
            throw new JsonException("'value' is missing");
        }
        List<RecordHeader> headers = new ArrayList<>(defaults.headers());
        for (Object element : object.has(HEADERS) ? object.list(HEADERS) : List.of()) {
            if (!(element instanceof JsonObject header)) {
                throw new JsonException("a header is not an object with 'key' and 'value'");
            }
            headers.add(new RecordHeader(header.text(KEY), bytes(header, VALUE)));
        }
        BufferSlice key = bytes(object, KEY);
        return new ProducerRecord(defaults.number(), defaults.partition(),
                object.has(TIMESTAMP) ? object.number(TIMESTAMP, -1, Long.MAX_VALUE) : defaults.timestampMs(),
                key == null ? defaults.key() : key, bytes(object, VALUE), headers);
    }

    private static JsonObject putBytes(JsonObject object, String name, @Nullable BufferSlice slice) {
        if (slice == null) {
            return object.put(name, null);
        }
        byte[] bytes = slice.toByteArray();
        String text = decode(bytes);
        return text == null ? object.put(name + BASE64, Base64.getEncoder().encodeToString(bytes))
                : object.put(name, text);
    }

    private static @Nullable BufferSlice bytes(JsonObject object, String name) {
        if (object.has(name + BASE64)) {
            return BufferSlice.of(Base64.getDecoder().decode(object.text(name + BASE64)));
        }
        return object.members().get(name) == null ? null : BufferSlice.of(object.text(name).getBytes(UTF_8));
    }

    /** The text of UTF-8 bytes; null for other bytes. */
    private static @Nullable String decode(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        return Arrays.equals(text.getBytes(UTF_8), bytes) ? text : null;
    }
}
