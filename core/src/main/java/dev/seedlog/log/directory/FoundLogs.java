package dev.seedlog.log.directory;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.file.CleanerCheckpoints;
import dev.seedlog.log.recovery.RecoveryHints;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Describes the logs that were found for one shard when a log directory was opened.
 *
 * @param hints the checkpointed offsets of each log
 * @param cleanedUpTo the offsets up to which logs were compacted
 * @param names the partition directory name of each log
 */
public record FoundLogs(SortedMap<TopicPartition, RecoveryHints> hints, SortedMap<TopicPartition, Long> cleanedUpTo,
        SortedMap<TopicPartition, String> names) {

    /** No logs. */
    public static FoundLogs none() {
        return new FoundLogs(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    /** Adds a log, copying its checkpointed offsets and directory name from the owning shard's {@link LogDirectory}. */
    public void add(LogDirectory directory, TopicPartition partition) {
        hints.put(partition, directory.hintsFor(partition));
        names.put(partition, directory.nameOf(partition));
        if (directory.cleanedUpTo(partition) != CleanerCheckpoints.NEVER) {
            cleanedUpTo.put(partition, directory.cleanedUpTo(partition));
        }
    }
}
