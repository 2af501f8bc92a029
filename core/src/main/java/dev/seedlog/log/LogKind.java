package dev.seedlog.log;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogFileNames;

/** The purpose of a log. It decides what happens if the log lacks records. */
public enum LogKind {
    /** A replica of a topic's partition. It loads with {@link DamagedRanges}, and fetches them from its leader. */
    REPLICA,
    /** The copy of a replica for another log directory (KIP-113). A damaged copy is made again. */
    COPY,
    /** The metadata log. It is never compacted, and a damaged one is fetched again as a whole. */
    METADATA;

    /** The kind of the log in this directory. */
    public static LogKind of(TopicPartition partition, String directory) {
        return partition.isMetadata() ? METADATA : directory.endsWith(LogFileNames.FUTURE_DIRECTORY) ? COPY : REPLICA;
    }

    /**
     * Whether the log outlives a loss of records. Then it serves the others, reports the loss, and sets aside what a
     * truncation removes.
     */
    public boolean isRepairable() {
        return this == REPLICA;
    }

    /** Whether a compaction may remove records of the log. */
    public boolean mayBeCompacted() {
        return this != METADATA;
    }

    /** Whether a record is flushed before it counts as committed. */
    boolean flushesBeforeCommit(LogConfig config) {
        return this == METADATA || config.flushesAcknowledged();
    }
}
