package dev.seedlog.sim.testcluster;

import dev.seedlog.base.json.JsonException;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.sim.journal.CommittedRecord;
import dev.seedlog.sim.rule.JsonFields;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Extracts the ids by which a pipeline check matches output records to input records. */
final class RecordIds {

    private static final String HEADER = "header:";
    private static final String JSON = "json:";

    private RecordIds() {
    }

    /**
     * Returns a function that extracts an id, or null from a record that has none.
     *
     * @param source {@code key}, {@code value}, {@code header:NAME}, or {@code json:PATH} with dots between the names
     *     of nested fields
     */
    static Function<CommittedRecord, @Nullable Object> parse(String source, SchemaDecoding decoding) {
        if (source.equals("key")) {
            return record -> decoding.text(record.content().key());
        } else if (source.equals("value")) {
            return record -> decoding.text(record.content().value());
        } else if (source.startsWith(HEADER)) {
            return record -> record.content().headers().stream().filter(header -> source.equals(HEADER + header.key()))
                    .reduce((earlier, later) -> later).map(header -> CommittedRecord.text(header.value())).orElse(null);
        } else if (source.startsWith(JSON)) {
            return record -> jsonField(record, source.substring(JSON.length()), decoding);
        }
        throw JsonFields.unknown("way to match records by", source,
                List.of("key", "value", "header:NAME", "json:PATH"));
    }

    /**
     * Returns a function that looks up the ids that the caller has computed, by positions such as {@code orders-0@8}.
     * An output that arrived after the caller's read has no id, so the check applies to the time of that read.
     */
    static Function<CommittedRecord, @Nullable Object> ofOutputs(JsonObject ids) {
        Map<String, Object> byPosition = ids.members();
        return record -> {
            Object id = byPosition.get(record.position().toString());
            return id == null ? null : id.toString();
        };
    }

    /**
     * Like {@link #ofOutputs}, but ignoring an input could hide its loss. For an input that the caller has not read,
     * the function throws a {@link WaitTimeout}, so that the caller reads the records again.
     */
    static Function<CommittedRecord, @Nullable Object> ofInputs(JsonObject ids) {
        Function<CommittedRecord, @Nullable Object> lookup = ofOutputs(ids);
        return record -> {
            if (!ids.has(record.position().toString())) {
                throw new WaitTimeout("The input " + record.position() + " arrived during the check.");
            }
            return lookup.apply(record);
        };
    }

    /** Returns text, so that the number 7 matches the key "7". */
    private static @Nullable String jsonField(CommittedRecord record, String path, SchemaDecoding decoding) {
        try {
            String text = decoding.strictText(record.content().value());
            Object value = text == null ? null : JsonObject.parse(text);
            for (String name : path.split("\\.", -1)) {
                value = value instanceof JsonObject object ? object.members().get(name) : null;
            }
            return value == null ? null : value.toString();
        } catch (JsonException | IllegalArgumentException e) {
            throw new AssertionError("Failed to read the value of " + record.position() + ": " + e.getMessage(), e);
        }
    }
}
