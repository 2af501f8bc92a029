package dev.seedlog.cli.records;

import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.client.produce.ProducerRecord;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The {@code max.message.bytes} of a topic.
 *
 * @param bytes empty if the user may not read the topic's settings
 */
record BatchLimit(String topic, OptionalInt bytes) {

    private static final String KEY = "max.message.bytes";
    /** The header of a batch, and a reserve for the longer lengths of a large record. */
    private static final int OVERHEAD_BYTES = 80;

    /** Asks the cluster. */
    static BatchLimit of(ClientSession session, String topic) {
        Pending<SortedMap<String, String>> configs = session.start("get the settings of topic '" + topic + "'",
                ConfigCalls.describeTopic(topic, List.of(KEY)));
        String value = configs.error() == ErrorCode.NONE ? configs.get().get(KEY) : null;
        return new BatchLimit(topic, value == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(value)));
    }

    /** The size of the records that fit into a batch, or {@code unknown}. */
    int recordsBytes(int unknown) {
        return bytes.isPresent() ? bytes.getAsInt() - OVERHEAD_BYTES : unknown;
    }

    /** Why a broker rejected a batch, with the way out; null if the error is not about its size. */
    @Nullable String explain(ProducerBatch batch, ErrorCode error) {
        if (error != ErrorCode.MESSAGE_TOO_LARGE && error != ErrorCode.RECORD_LIST_TOO_LARGE) {
            return null;
        }
        String key = error == ErrorCode.MESSAGE_TOO_LARGE ? KEY : "segment.bytes";
        int needed = OVERHEAD_BYTES + batch.records().stream().mapToInt(ProducerRecord::sizeBytes).sum();
        return "it needs about " + needed + " bytes, more than the topic's " + key
                + (key.equals(KEY) && bytes.isPresent() ? "=" + bytes.getAsInt() : "")
                + "; 'seedlog config set --topic " + topic + " " + key + "=" + needed + "' allows it";
    }
}
