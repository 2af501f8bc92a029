package dev.seedlog.controller.session;

import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.extension.LogSizesField;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A snapshot of one broker's log sizes.
 *
 * @param round the sequence number of the controller's latest request for log sizes when this report arrived
 * @param deletedBytes the disk space still occupied by logs that the broker has deleted
 * @param logs the log sizes, sorted by partition
 */
public record ReportedSizes(long round, long deletedBytes, List<LogSizesField.Entry> logs) {
    static final ReportedSizes NONE = new ReportedSizes(0, 0, List.of());

    private static final Comparator<LogSizesField.Entry> ORDER =
            Comparator.comparing(LogSizesField.Entry::topicId).thenComparingInt(LogSizesField.Entry::partition);

    static ReportedSizes of(long round, LogSizesField field) {
        return new ReportedSizes(round, field.deletedBytes(), field.logs().stream().sorted(ORDER).toList());
    }

    /** The size of a log; 0 if the broker had none. */
    public long sizeBytes(TopicPartitionId id) {
        int index = Collections.binarySearch(logs, new LogSizesField.Entry(id.topicId(), id.partitionId(), 0), ORDER);
        return index < 0 ? 0 : logs.get(index).sizeBytes();
    }
}
