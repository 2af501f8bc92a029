package dev.seedlog.env.event;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import org.slf4j.Logger;

/** A log has removed records. */
public sealed interface LogEvent extends PartitionEvent {

    /** An event that removes some or all records from {@code firstOffset} to {@code lastOffset}, both included. */
    interface Removal {
        long firstOffset();

        long lastOffset();
    }

    /** The reasons to advance the start of a log, other than its retention. */
    enum DeletionCause {
        /** A client has sent DeleteRecords. */
        DELETE_RECORDS,
        /** The log that this one copies starts later: that of the leader, or that in another log directory. */
        START_OF_SOURCE,
        /** The manifest in the object store starts later. */
        START_OF_MANIFEST,
        /** The records are in the object store, and stay readable. */
        UPLOADED,
        /** Snapshots have replaced a part of the metadata log, or of a share coordinator's log. */
        SNAPSHOT
    }

    /** The end of the log has moved back. */
    record Truncated(TopicPartition partition, long fromOffset, long toOffset, long highWatermark)
            implements LogEvent, WithEnd {
        @Override
        public long endOffset() {
            return toOffset;
        }

        @Override
        public void log(Logger to) {
            to.info("Partition {}: truncated from offset {} to {}, high watermark {}", partition, fromOffset, toOffset,
                    highWatermark);
        }
    }

    /** The log was emptied, and continues at a later offset: that of a snapshot, or the start of its source. */
    record SkippedAhead(TopicPartition partition, long fromOffset, long toOffset) implements LogEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: emptied its log, which ended at offset {}, to start at {}", partition, fromOffset,
                    toOffset);
        }
    }

    /** A truncation has set aside records of an earlier process, which may be committed. */
    record SetAsideUncertain(TopicPartition partition, long firstOffset, long lastOffset, String directory)
            implements LogEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: truncating the offsets {} to {}, which were written before the last start and"
                    + " are not known to be committed. They are set aside in {}/*.truncated-*-stray", partition,
                    firstOffset, lastOffset, directory);
        }
    }

    /** A truncation has set aside committed records that the leader lacks. */
    record SetAsideCommitted(TopicPartition partition, long firstOffset, long lastOffset, String directory)
            implements LogEvent {
        @Override
        public void log(Logger to) {
            to.error("Partition {}: truncating the committed offsets {} to {} to follow the leader. They are set"
                    + " aside in {}/*.truncated-*-stray; check whether the leader has lost them"
                    + " (specs/guides/repair.md)", partition, firstOffset, lastOffset, directory);
        }
    }

    /** A truncation has set aside committed records, to fetch them again. */
    record SetAsideForRepair(TopicPartition partition, long firstOffset, long lastOffset, String directory)
            implements LogEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: truncating the committed offsets {} to {} of a damaged log, to fetch them again."
                    + " They are set aside in {}/*.truncated-*-stray", partition, firstOffset, lastOffset, directory);
        }
    }

    /** A whole log was renamed, and is no longer served. */
    record SetAsideLog(TopicPartition partition, Uuid topicId, LogExtent log, String path, String reason,
            long sizeBytes) implements LogEvent {
        @Override
        public void log(Logger to) {
            to.warn("The log of {} with topic id {} (offsets {} to {}) is set aside as {}: {}. To serve it again,"
                    + " stop the broker, correct partition.metadata and rename the directory back; its {} bytes may"
                    + " be the only copy of these records", partition, topicId, log.startOffset(), log.endOffset(),
                    path, reason, sizeBytes);
        }
    }

    /** A compacted segment has replaced others. */
    record Compacted(TopicPartition partition, Uuid topicId, String directory, long firstOffset, long lastOffset,
            long fromBytes, long toBytes)
            implements LogEvent, Removal {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: compacted offsets {} to {}, {} -> {} bytes", partition, firstOffset, lastOffset,
                    fromBytes, toBytes);
        }
    }

    /** Retention has deleted segments, the last of which had this age. */
    record DeletedByAge(TopicPartition partition, long firstOffset, long lastOffset, long retentionMs, long ageMs)
            implements LogEvent, Removal {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: deleted offsets {} to {}, which are {} ms old; retention.ms is {}", partition,
                    firstOffset, lastOffset, ageMs, retentionMs);
        }
    }

    /** Retention has deleted segments because of the size of the log. */
    record DeletedBySize(TopicPartition partition, long firstOffset, long lastOffset, long retentionBytes,
            long remainingBytes) implements LogEvent, Removal {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: deleted offsets {} to {}, and {} bytes remain; retention.bytes is {}", partition,
                    firstOffset, lastOffset, remainingBytes, retentionBytes);
        }
    }

    /** The start of the log has advanced on request. Some clients request that all the time. */
    record Deleted(TopicPartition partition, long firstOffset, long lastOffset, DeletionCause cause)
            implements LogEvent, Removal {
        @Override
        public void log(Logger to) {
            to.debug("Partition {}: deleted offsets {} to {} ({})", partition, firstOffset, lastOffset, cause);
        }
    }
}
