package dev.seedlog.replica.served;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.wire.UnknownTaggedField;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tagged field of a partition in a Fetch request with which a follower says that it is short of room. It has the
 * path of the log directory, for error messages. Kafka ignores it.
 */
public final class ShortageField {

    /** Far above the tags that Kafka assigns. */
    private static final int TAG = 10_000;
    /** Fetch sessions keep the field, so only the end of a longer path is sent. */
    private static final int MAX_BYTES = 64;

    private ShortageField() {
    }

    /** The tagged fields with which a follower fetches for a log. Internal topics may use the reserve. */
    public static List<UnknownTaggedField> of(PartitionLog log) {
        if (!log.space().isShort() || InternalTopics.contains(log.partition().topic())) {
            return List.of();
        }
        byte[] path = log.space().directory().getBytes(UTF_8);
        int length = Math.min(path.length, MAX_BYTES);
        return List.of(new UnknownTaggedField(TAG, BufferSlice.of(path).slice(path.length - length, length)));
    }

    /** The tagged fields of a partition without all but this one. */
    public static List<UnknownTaggedField> retain(List<UnknownTaggedField> fields) {
        return fields.stream().filter(field -> field.tag() == TAG && field.data().lengthBytes() <= MAX_BYTES).limit(1)
                .toList();
    }

    /** The directory in {@linkplain #retain retained} fields; null if the follower has room. */
    public static @Nullable String in(List<UnknownTaggedField> retained) {
        return retained.isEmpty() ? null : new String(retained.get(0).data().toByteArray(), UTF_8);
    }
}
