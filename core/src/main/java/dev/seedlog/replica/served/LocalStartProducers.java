package dev.seedlog.replica.served;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.ProducersField;
import dev.seedlog.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the {@link ProducersField}, the ListOffsets response field that gives a follower the producer
 * snapshot at the leader's local log start offset.
 */
public final class LocalStartProducers {

    /**
     * The maximum snapshot size, which is enough for at least 4,500 producers. A larger snapshot would delay the
     * fetches on the same connection.
     */
    private static final int MAX_BYTES = 1024 * 1024;

    private LocalStartProducers() {
    }

    /**
     * The tagged field with the producer snapshot at the local log start offset; empty if the snapshot is missing or
     * too large.
     */
    public static List<UnknownTaggedField> of(PartitionLog log) {
        ProducerSnapshot producers = new LocalTier(log).producersAtStart();
        return producers == null || producers.bytes().length > MAX_BYTES ? List.of()
                : Extension.fields(new ProducersField(BufferSlice.of(producers.bytes())));
    }

    /** The producer snapshot in a response; null if the snapshot is absent or invalid. */
    public static @Nullable ProducerSnapshot in(ListOffsetsPartitionResponse response) {
        return Optional.ofNullable(ProducersField.in(response))
                .map(field -> new ProducerSnapshot(response.offset(), field.snapshot().toByteArray()))
                .filter(ProducerSnapshot::isValid).orElse(null);
    }
}
