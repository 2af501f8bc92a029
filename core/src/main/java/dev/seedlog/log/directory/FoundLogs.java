package dev.seedlog.log.directory;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.file.CleanerCheckpoints;
import dev.seedlog.log.recovery.RecoveryHints;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The logs of one shard that a directory had when it was opened.
 *
 * @param hints the checkpointed offsets of each log
 * @param cleanedUpTo the offsets up to which logs were compacted
 * @param names the names of their directories
 */
public record FoundLogs(SortedMap<TopicPartition, RecoveryHints> hints, SortedMap<TopicPartition, Long> cleanedUpTo,
        SortedMap<TopicPartition, String> names) {

    /** No logs. */
    public static FoundLogs none() {
        return new FoundLogs(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    /** Adds a log, with the data of the directory's owner. */
    public void add(LogDirectory directory, TopicPartition partition) {
        hints.put(partition, directory.hintsFor(partition));
        names.put(partition, directory.nameOf(partition));
        if (directory.cleanedUpTo(partition) != CleanerCheckpoints.NEVER) {
            cleanedUpTo.put(partition, directory.cleanedUpTo(partition));
        }
    }
}
