package dev.seedlog.replica.served;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.UnknownTaggedField;
import java.util.List;

/**
 * The tagged field of a Fetch response with which a leader tells a follower that one shard has all its partitions, and
 * another one its connection. It has no value. Kafka ignores it.
 */
public final class OtherShardField {
    /** The tagged fields of such a response. The tag is far above those that Kafka assigns. */
    public static final List<UnknownTaggedField> FIELDS = List.of(new UnknownTaggedField(10_000, BufferSlice.EMPTY));

    private OtherShardField() {
    }

    /** Whether the tagged fields of a response have this one. */
    public static boolean isIn(List<UnknownTaggedField> fields) {
        return !fields.isEmpty() && fields.stream().anyMatch(field -> field.tag() == FIELDS.get(0).tag());
    }
}
