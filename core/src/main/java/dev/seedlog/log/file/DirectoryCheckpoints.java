package dev.seedlog.log.file;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.DiskDone;

/**
 * Lets a log write its offsets to the log directory's checkpoints. Each checkpoint file covers all logs in the
 * directory, so concurrent requests are coalesced into one write.
 */
public interface DirectoryCheckpoints extends CleanerCheckpoints {

    /**
     * Checkpoints a log's offsets after its recovery point or high watermark has decreased, or its log start offset has
     * increased. {@code done} is called asynchronously once these offsets, or newer values, are durable.
     */
    void checkpoint(TopicPartition partition, LogOffsets offsets, DiskDone done);

    /**
     * Reports that records are unexpectedly missing from a log, so that the broker declares data loss when it
     * registers. {@code done} is called once the report is durable and a crash can no longer hide the loss.
     */
    void recordsLost(DiskDone done);
}
