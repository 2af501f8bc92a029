package dev.seedlog.log.directory;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.DiskDone;
import dev.seedlog.log.file.LogDirectoryOffline;
import java.util.List;

/**
 * Sends a log's checkpoint offsets, data loss reports and disk failures from the log's shard (event loop) to the shard
 * that writes the log directory's checkpoint files. Messages are delivered in order.
 */
public interface DirectoryOwner {

    /** Reports offsets for the next write of the checkpoints. */
    void report(List<LogReport> reports);

    /** Checkpoints these offsets or newer values, and calls {@code done} asynchronously once they are durable. */
    void checkpoint(LogReport report, DiskDone done);

    /** Reports that a log has lost records, and calls {@code done} asynchronously once the report is durable. */
    void recordsLost(DiskDone done);

    /** Reports that a log is compacted up to {@code offset}. Calls {@code done} asynchronously once that is durable. */
    void cleaned(TopicPartition partition, long offset, DiskDone done);

    /** Reports that a log was deleted. */
    void forget(TopicPartition partition);

    /** Reports that a disk operation of this shard has failed. */
    void failed(LogDirectoryOffline reason);
}
