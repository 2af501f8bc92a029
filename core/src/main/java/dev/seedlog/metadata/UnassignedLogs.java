package dev.seedlog.metadata;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.wire.UnknownTaggedField;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The logs on a broker's disks that recovered metadata does not assign to it, although it has their topics. These
 * partitions were reassigned or added after the copy. The broker sends them in a tagged field of its registration,
 * which Kafka ignores.
 *
 * @param partitions the partitions of the logs
 */
public record UnassignedLogs(SortedSet<TopicPartitionId> partitions) {

    /** No logs. */
    public static final UnassignedLogs NONE = new UnassignedLogs(new TreeSet<>());

    /** Far above the tags that Kafka assigns, and above that of {@link DirectoryEpochs}. */
    private static final int TAG = 10_002;
    private static final int ENTRY_BYTES = 2 * Long.BYTES + Integer.BYTES;

    /** Copies the set. */
    public UnassignedLogs {
        partitions = Collections.unmodifiableSortedSet(new TreeSet<>(partitions));
    }

    /** The logs among the tagged fields of a registration, as far as they are well-formed. */
    public static UnassignedLogs in(List<UnknownTaggedField> fields) {
        SortedSet<TopicPartitionId> partitions = new TreeSet<>();
        fields.stream().filter(field -> field.tag() == TAG).forEach(field -> {
            ByteBuffer bytes = ByteBuffer.wrap(field.data().toByteArray());
            while (bytes.remaining() >= ENTRY_BYTES) {
                partitions.add(new TopicPartitionId(new Uuid(bytes.getLong(), bytes.getLong()), bytes.getInt()));
            }
        });
        return new UnassignedLogs(partitions);
    }

    /** The tagged field, or none if there is no log. */
    public List<UnknownTaggedField> toFields() {
        ByteBuffer bytes = ByteBuffer.allocate(ENTRY_BYTES * partitions.size());
        partitions.forEach(id -> bytes.putLong(id.topicId().mostSignificantBits())
                .putLong(id.topicId().leastSignificantBits()).putInt(id.partitionId()));
        return partitions.isEmpty() ? List.of() : List.of(new UnknownTaggedField(TAG, BufferSlice.of(bytes.array())));
    }
}
