package dev.seedlog.wire;

import dev.seedlog.base.BufferSlice;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tagged field of DescribeLogDirs that marks a log directory with less free space than its reserve. It has no
 * value. A directory has it only if the request has it. Kafka ignores it.
 */
public final class ShortOfRoomField {
    /** The next one after {@link StoreStatus}. */
    private static final int TAG = 10_003;

    private ShortOfRoomField() {
    }

    /** Whether tagged fields have this one. */
    public static boolean isIn(List<UnknownTaggedField> fields) {
        return fields.stream().anyMatch(field -> field.tag() == TAG);
    }

    /** The fields with lower tags, and then this one. */
    public static List<UnknownTaggedField> appendTo(List<UnknownTaggedField> lower) {
        return Stream.concat(lower.stream(), Stream.of(new UnknownTaggedField(TAG, BufferSlice.of(new byte[0]))))
                .toList();
    }
}
