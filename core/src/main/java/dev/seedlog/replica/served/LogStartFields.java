package dev.seedlog.replica.served;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.extension.EpochBeforeField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.ProducersField;
import dev.seedlog.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the ListOffsets response fields that a follower needs to restart its log at the leader's log start
 * offset: the producer snapshot ({@link ProducersField}) and the preceding leader epoch ({@link EpochBeforeField}).
 */
public final class LogStartFields {

    /**
     * The maximum snapshot size, which is enough for at least 4,500 producers. A larger snapshot would delay the
     * fetches on the same connection.
     */
    private static final int MAX_BYTES = 1024 * 1024;

    private LogStartFields() {
    }

    /** The tagged fields for a follower that restarts at the log start offset, and so needs no producer state. */
    public static List<UnknownTaggedField> withoutProducers(PartitionLog log, long startOffset) {
        return Extension.fields(epochBefore(log, startOffset));
    }

    /** The tagged fields for the local log start offset. The snapshot is omitted if it is missing or too large. */
    public static List<UnknownTaggedField> withProducers(PartitionLog log) {
        ProducerSnapshot producers = new LocalTier(log).producersAtStart();
        ProducersField snapshot = producers == null || producers.bytes().length > MAX_BYTES ? null
                : new ProducersField(BufferSlice.of(producers.bytes()));
        return Extension.fields(snapshot, epochBefore(log, log.logStartOffset()));
    }

    private static @Nullable EpochBeforeField epochBefore(PartitionLog log, long offset) {
        int epoch = log.leaderEpochs().epochOf(offset - 1);
        return epoch < 0 ? null : new EpochBeforeField(epoch);
    }

    /** The leader epoch of the record before the offset in a response; -1 if it is unknown. */
    public static int epochBeforeIn(ListOffsetsPartitionResponse response) {
        EpochBeforeField field = EpochBeforeField.in(response);
        return field == null ? -1 : field.leaderEpoch();
    }

    /** The producer snapshot in a response; null if the snapshot is absent or invalid. */
    public static @Nullable ProducerSnapshot producersIn(ListOffsetsPartitionResponse response) {
        return Optional.ofNullable(ProducersField.in(response))
                .map(field -> new ProducerSnapshot(response.offset(), field.snapshot().toByteArray()))
                .filter(ProducerSnapshot::isValid).orElse(null);
    }
}
