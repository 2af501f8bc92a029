package dev.seedlog.wire;

import dev.seedlog.base.BufferSlice;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/**
 * The tagged field of DescribeLogDirs with a broker's set-aside bytes. A response has it only if the request has it,
 * with any value. Kafka ignores it.
 */
public final class SetAsideField {

    /** Far above the tags that Kafka assigns. */
    private static final int TAG = 10_000;

    private SetAsideField() {
    }

    /** The tagged fields of a message with this size. */
    public static List<UnknownTaggedField> of(long sizeBytes) {
        return List.of(
                new UnknownTaggedField(TAG,
                        BufferSlice.of(ByteBuffer.allocate(Long.BYTES).putLong(sizeBytes).array())));
    }

    /** The size in the tagged fields of a message, if they have it. */
    public static OptionalLong in(List<UnknownTaggedField> fields) {
        return fields.stream().filter(field -> field.tag() == TAG && field.data().lengthBytes() == Long.BYTES)
                .mapToLong(field -> ByteBuffer.wrap(field.data().toByteArray()).getLong()).findFirst();
    }
}
