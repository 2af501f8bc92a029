package dev.seedlog.replica.served;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.LocalTier;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.wire.UnknownTaggedField;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tagged field of a partition in a ListOffsets response in which a leader gives a follower the producer snapshot at
 * its first local offset. With it the follower needs no object store to begin its log there. Kafka ignores it.
 */
public final class ProducersField {
    /** Far above the tags that Kafka assigns. */
    private static final int TAG = 10_000;
    /** At least 4,500 producers. A larger snapshot would delay the fetches on the same connection. */
    private static final int MAX_BYTES = 1024 * 1024;

    private ProducersField() {
    }

    /** The field for the start of a local log; none if it has no snapshot there, or too large a one. */
    public static List<UnknownTaggedField> of(PartitionLog log) {
        ProducerSnapshot producers = new LocalTier(log).producersAt(log.logStartOffset());
        return producers == null || producers.bytes().length > MAX_BYTES ? List.of()
                : List.of(new UnknownTaggedField(TAG, BufferSlice.of(producers.bytes())));
    }

    /** The snapshot in the tagged fields of a response with this offset; null if they have no valid one. */
    public static @Nullable ProducerSnapshot in(List<UnknownTaggedField> fields, long offset) {
        return fields.stream().filter(field -> field.tag() == TAG)
                .map(field -> new ProducerSnapshot(offset, field.data().toByteArray()))
                .filter(ProducerSnapshot::isValid).findFirst().orElse(null);
    }
}
