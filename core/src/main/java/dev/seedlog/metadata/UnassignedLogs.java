package dev.seedlog.metadata;

import dev.seedlog.wire.extension.UnassignedLogsField;
import dev.seedlog.wire.message.BrokerRegistrationRequest;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lists the logs on a broker's disks that belong to known topics, but are not assigned to the broker after the metadata
 * was recovered from a copy. These partitions were reassigned or added after the copy was taken. The broker sends the
 * list in a tagged field of its registration, which Kafka ignores.
 *
 * @param partitions the partitions of the logs
 */
public record UnassignedLogs(SortedSet<TopicPartitionId> partitions) {

    /** No logs. */
    public static final UnassignedLogs NONE = new UnassignedLogs(new TreeSet<>());

    /** Copies the set. */
    public UnassignedLogs {
        partitions = Collections.unmodifiableSortedSet(new TreeSet<>(partitions));
    }

    /** The logs in a registration. */
    public static UnassignedLogs in(BrokerRegistrationRequest request) {
        UnassignedLogsField field = UnassignedLogsField.in(request);
        return field == null ? NONE : new UnassignedLogs(new TreeSet<>(
                field.logs().stream().map(log -> new TopicPartitionId(log.topicId(), log.partition())).toList()));
    }

    /** The tagged field; null if there is no log. */
    public @Nullable UnassignedLogsField toField() {
        return partitions.isEmpty() ? null : new UnassignedLogsField(
                partitions.stream().map(id -> new UnassignedLogsField.Entry(id.topicId(), id.partitionId())).toList());
    }
}
