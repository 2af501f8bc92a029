package dev.seedlog.log.directory;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.file.LogOffsets;

/**
 * A log's offsets, sent to the shard that owns the log directory so that they can be checkpointed.
 *
 * @param partition the log's partition
 * @param offsets the offsets to checkpoint
 */
public record LogReport(TopicPartition partition, LogOffsets offsets) {
}
