package dev.seedlog.sim.testcluster;

import dev.seedlog.base.json.JsonException;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.sim.journal.CommittedRecord;
import dev.seedlog.sim.rule.JsonFields;
import java.util.List;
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
    static Function<CommittedRecord, @Nullable Object> parse(String source) {
        if (source.equals("key")) {
            return record -> CommittedRecord.text(record.content().key());
        } else if (source.equals("value")) {
            return record -> CommittedRecord.text(record.content().value());
        } else if (source.startsWith(HEADER)) {
            return record -> record.content().headers().stream().filter(header -> source.equals(HEADER + header.key()))
                    .reduce((earlier, later) -> later).map(header -> CommittedRecord.text(header.value())).orElse(null);
        } else if (source.startsWith(JSON)) {
            return record -> jsonField(record, source.substring(JSON.length()));
        }
        throw JsonFields.unknown("way to match records by", source,
                List.of("key", "value", "header:NAME", "json:PATH"));
    }

    /** Returns text, so that the number 7 matches the key "7". */
    private static @Nullable String jsonField(CommittedRecord record, String path) {
        String text = CommittedRecord.text(record.content().value());
        try {
            Object value = text == null ? null : JsonObject.parse(text);
            for (String name : path.split("\\.", -1)) {
                value = value instanceof JsonObject object ? object.members().get(name) : null;
            }
            return value == null ? null : value.toString();
        } catch (JsonException e) {
            throw new AssertionError("Failed to read the value of " + record.position() + ": " + e.getMessage(), e);
        }
    }
}
