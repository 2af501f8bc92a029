package dev.seedlog.env.event;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import org.slf4j.Logger;

/** An event in which records were removed from a log. */
public sealed interface LogEvent extends PartitionEvent {

    /** An event that removes some or all records from {@code firstOffset} to {@code lastOffset}, both included. */
    interface Removal {
        long firstOffset();

        long lastOffset();
    }

    /** The reasons, other than retention, for advancing the log start offset. */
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

    /** The log was truncated to a lower end offset. */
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

    /**
     * The log was emptied and restarts at a later offset: a snapshot's end offset, or the start offset of the log that
     * is being replicated.
     */
    record SkippedAhead(TopicPartition partition, long fromOffset, long toOffset) implements LogEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: emptied its log, which ended at offset {}, to start at {}", partition, fromOffset,
                    toOffset);
        }
    }

    /** A truncation quarantined records that were written before the last restart and may be committed. */
    record QuarantinedUncertain(TopicPartition partition, long firstOffset, long lastOffset, String directory)
            implements LogEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: truncating offsets {} to {}, which were written before the last restart and are not"
                    + " known to be committed. The records are quarantined in {}/*.truncated-*-stray", partition,
                    firstOffset, lastOffset, directory);
        }
    }

    /** A truncation quarantined committed records that the leader does not have. */
    record QuarantinedCommitted(TopicPartition partition, long firstOffset, long lastOffset, String directory)
            implements LogEvent {
        @Override
        public void log(Logger to) {
            to.error("Partition {}: truncating the committed offsets {} to {} to follow the leader. The records are"
                    + " quarantined in {}/*.truncated-*-stray; check whether the leader has lost them"
                    + " (specs/guides/repair.md)", partition, firstOffset, lastOffset, directory);
        }
    }

    /** A truncation quarantined committed records so that the replica can fetch them again. */
    record QuarantinedForRepair(TopicPartition partition, long firstOffset, long lastOffset, String directory)
            implements LogEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: truncating the committed offsets {} to {} of a corrupt log, to fetch them again. The"
                    + " records are quarantined in {}/*.truncated-*-stray",
                    partition, firstOffset, lastOffset, directory);
        }
    }

    /** An entire log was quarantined: it was renamed and is no longer served. */
    record QuarantinedLog(TopicPartition partition, Uuid topicId, LogExtent log, String path, String reason,
            long sizeBytes) implements LogEvent {
        @Override
        public void log(Logger to) {
            to.warn("The log of {} with topic id {} (offsets {} to {}) was quarantined as {}: {}. To serve it again,"
                    + " stop the broker, correct partition.metadata and rename the directory back; its {} bytes may be"
                    + " the only copy of these records", partition, topicId, log.startOffset(), log.endOffset(),
                    path, reason, sizeBytes);
        }
    }

    /** Compaction replaced one or more segments with a compacted segment. */
    record Compacted(TopicPartition partition, Uuid topicId, String directory, long firstOffset, long lastOffset,
            long fromBytes, long toBytes)
            implements LogEvent, Removal {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: compacted offsets {} to {}, {} -> {} bytes", partition, firstOffset, lastOffset,
                    fromBytes, toBytes);
        }
    }

    /** Time-based retention deleted segments. {@code ageMs} is the age of the last deleted segment. */
    record DeletedByAge(TopicPartition partition, long firstOffset, long lastOffset, long retentionMs, long ageMs)
            implements LogEvent, Removal {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: deleted offsets {} to {}, which are {} ms old; retention.ms is {}", partition,
                    firstOffset, lastOffset, ageMs, retentionMs);
        }
    }

    /** Size-based retention deleted segments. */
    record DeletedBySize(TopicPartition partition, long firstOffset, long lastOffset, long retentionBytes,
            long remainingBytes) implements LogEvent, Removal {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: deleted offsets {} to {}, and {} bytes remain; retention.bytes is {}", partition,
                    firstOffset, lastOffset, remainingBytes, retentionBytes);
        }
    }

    /** The log start offset advanced on request. Logged at DEBUG, because some clients request this constantly. */
    record Deleted(TopicPartition partition, long firstOffset, long lastOffset, DeletionCause cause)
            implements LogEvent, Removal {
        @Override
        public void log(Logger to) {
            to.debug("Partition {}: deleted offsets {} to {} ({})", partition, firstOffset, lastOffset, cause);
        }
    }
}
