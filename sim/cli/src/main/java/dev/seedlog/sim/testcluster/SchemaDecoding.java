package dev.seedlog.sim.testcluster;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.cli.records.RecordJson;
import dev.seedlog.registry.FramedCodec;
import dev.seedlog.sim.journal.CommittedRecord;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the keys and values that were written with a schema.
 *
 * @param codec null if the cluster has no schema registry
 */
record SchemaDecoding(@Nullable FramedCodec codec) {

    /** Returns JSON for data with a schema. Other data, and data that cannot be decoded, is shown as it is. */
    @Nullable String text(@Nullable BufferSlice data) {
        try {
            return strictText(data);
        } catch (IllegalArgumentException e) {
            return CommittedRecord.text(data);
        }
    }

    /** Like {@link #text}, but throws an {@link IllegalArgumentException} if the data cannot be decoded. */
    @Nullable String strictText(@Nullable BufferSlice data) {
        String json = decode(data);
        return json == null ? CommittedRecord.text(data) : json;
    }

    /** Converts a record for the HTTP API, with its decoded key and value, or the reason why decoding failed. */
    JsonObject toJson(CommittedRecord record) {
        JsonObject fields = RecordJson.write(record.partition(), record.offset(), record.content());
        putDecoded(fields, "key", record.content().key());
        putDecoded(fields, "value", record.content().value());
        return fields;
    }

    private void putDecoded(JsonObject fields, String name, @Nullable BufferSlice data) {
        try {
            String json = decode(data);
            if (json != null) {
                fields.put(name + "_json", json);
            }
        } catch (IllegalArgumentException e) {
            fields.put(name + "_error", e.getMessage());
        }
    }

    private @Nullable String decode(@Nullable BufferSlice data) {
        return codec == null || data == null ? null : codec.decode(data.toByteArray());
    }
}
