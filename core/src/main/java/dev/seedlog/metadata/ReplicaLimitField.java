package dev.seedlog.metadata;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.UnknownTaggedField;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/**
 * The tagged field of a broker's registration, in the request and in the record, with the number of replicas that the
 * broker can hold. Kafka and earlier releases ignore it and do not send it; their limit is unknown.
 */
public final class ReplicaLimitField {

    /** Above the tags of {@link DirectoryEpochs} and {@link UnassignedLogs}. */
    private static final int TAG = 10_003;

    private ReplicaLimitField() {
    }

    /** The field, or none for an unknown limit. */
    public static List<UnknownTaggedField> of(OptionalLong maxReplicas) {
        return maxReplicas.stream().mapToObj(max -> ByteBuffer.allocate(Long.BYTES).putLong(max).array())
                .map(bytes -> new UnknownTaggedField(TAG, BufferSlice.of(bytes))).toList();
    }

    /** The limit among the tagged fields of a message, if it is well-formed. */
    public static OptionalLong in(List<UnknownTaggedField> fields) {
        return fields.stream().filter(field -> field.tag() == TAG && field.data().lengthBytes() == Long.BYTES)
                .mapToLong(field -> ByteBuffer.wrap(field.data().toByteArray()).getLong()).filter(max -> max > 0)
                .findFirst();
    }
}
