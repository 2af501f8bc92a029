package dev.seedlog.controller.session;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.extension.LogSizesField;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * A snapshot of one broker's log sizes.
 *
 * @param round the sequence number of the controller's latest request for log sizes when this report arrived
 * @param directories the pending changes in disk usage, with one entry per shard and log directory
 * @param logs the log sizes, sorted by partition
 */
public record ReportedSizes(long round, List<LogSizesField.DirectoryEntry> directories,
        List<LogSizesField.LogEntry> logs) {
    static final ReportedSizes NONE = new ReportedSizes(0, List.of(), List.of());

    private static final Comparator<LogSizesField.LogEntry> ORDER =
            Comparator.comparing(LogSizesField.LogEntry::topicId).thenComparingInt(LogSizesField.LogEntry::partition);

    static ReportedSizes of(long round, LogSizesField field) {
        return new ReportedSizes(round, field.directories(), field.logs().stream().sorted(ORDER).toList());
    }

    /** The size of a log; 0 if the broker had none. */
    public long sizeBytes(TopicPartitionId id) {
        int index =
                Collections.binarySearch(logs, new LogSizesField.LogEntry(id.topicId(), id.partitionId(), 0), ORDER);
        return index < 0 ? 0 : logs.get(index).sizeBytes();
    }

    /** The disk space that deleted logs still occupy in the selected log directories. */
    long deletedBytes(Predicate<Uuid> isSelected) {
        return directories.stream().filter(each -> isSelected.test(each.id()))
                .mapToLong(LogSizesField.DirectoryEntry::deletedBytes).sum();
    }

    /** The bytes that log directory moves have yet to copy into the selected log directories. */
    long incomingBytes(Predicate<Uuid> isSelected) {
        return directories.stream().filter(each -> isSelected.test(each.id()))
                .mapToLong(LogSizesField.DirectoryEntry::incomingBytes).sum();
    }
}
