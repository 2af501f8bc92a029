package dev.seedlog.replica.served;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.UnknownTaggedField;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The tagged field of a partition in a Fetch response in which a leader tells a follower where its log has gaps for a
 * reason ({@code LogView.gapsBelow}). Without the field, the records have none. Kafka ignores it.
 */
public final class GapsField {

    /** Far above the tags that Kafka assigns. */
    private static final int TAG = 10_000;

    private GapsField() {
    }

    /** The field for a log that has gaps below this offset. */
    public static UnknownTaggedField of(long gapsBelow) {
        return new UnknownTaggedField(TAG, BufferSlice.of(ByteBuffer.allocate(Long.BYTES).putLong(gapsBelow).array()));
    }

    /** The offset in the tagged fields of a partition; 0 if they do not have it. */
    public static long in(List<UnknownTaggedField> fields) {
        for (int i = 0; i < fields.size(); i++) {
            UnknownTaggedField field = fields.get(i);
            if (field.tag() == TAG && field.data().lengthBytes() == Long.BYTES) {
                return ByteBuffer.wrap(field.data().toByteArray()).getLong();
            }
        }
        return 0;
    }
}
