package dev.seedlog.env.event;

import dev.seedlog.base.TopicPartition;
import org.slf4j.Logger;

/** A tiered storage event for a partition. All offset ranges include {@code lastOffset}. */
public sealed interface TierEvent extends PartitionEvent {
    /** A leader has written its epoch into the manifest, which fences all earlier leaders. */
    record ClaimedManifest(TopicPartition partition, int leaderEpoch, long startOffset, long uploadedEndOffset)
            implements TierEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: claimed the manifest in leader epoch {}; the remote log starts at offset {}, and"
                    + " uploads continue at {}",
                    partition, leaderEpoch, startOffset, uploadedEndOffset);
        }
    }

    /** A segment was uploaded and added to the partition's manifest. */
    record Uploaded(TopicPartition partition, long firstOffset, long lastOffset, long sizeBytes) implements TierEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: uploaded offsets {} to {}, {} bytes", partition, firstOffset, lastOffset, sizeBytes);
        }
    }

    /** Retention or DeleteRecords has advanced the log start offset in the manifest. */
    record AdvancedStart(TopicPartition partition, long firstOffset, long lastOffset, String reason)
            implements TierEvent, LogEvent.Removal {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: deleted offsets {} to {} in both tiers ({})", partition, firstOffset, lastOffset,
                    reason);
        }
    }

    /** A replica deleted local segments whose records are in the object store. */
    record DeletedLocally(TopicPartition partition, long firstOffset, long lastOffset) implements TierEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: offsets {} to {} are now read from the object store", partition, firstOffset,
                    lastOffset);
        }
    }

    /** A follower skipped the records that are in the object store, and starts its local log after them. */
    record SkippedUploaded(TopicPartition partition, long toOffset) implements TierEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: replicating from offset {}; earlier records are in the object store", partition,
                    toOffset);
        }
    }

    /** A new leader's log ends before the uploaded records do. The leader skips past them so no offset is reused. */
    record ContinuedAfterUploads(TopicPartition partition, long logEndOffset, long uploadedEndOffset)
            implements TierEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: the local log ends at offset {}, but the remote log ends at {}. Continuing from the"
                    + " end of the remote log; any later records are lost", partition, logEndOffset, uploadedEndOffset);
        }
    }

    /**
     * The manifest was truncated because the leader does not have some uploaded records, following an unclean election
     * or data loss.
     */
    record CutManifest(TopicPartition partition, long firstOffset, long lastOffset, String url) implements TierEvent {
        @Override
        public void log(Logger to) {
            to.error("Partition {}: the leader's log differs from the uploaded offsets {} to {}, so they were removed"
                    + " from the manifest. Their objects stay in {} until retention passes these offsets",
                    partition, firstOffset,
                    lastOffset, url);
        }
    }

    /** The manifest was missing, corrupt or outdated, and was rebuilt from the indexes of the uploaded segments. */
    record RebuiltManifest(TopicPartition partition, String reason, long startOffset, long uploadedEndOffset)
            implements TierEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: {}. Rebuilt the manifest from the objects: the remote log starts at offset {}, and"
                    + " uploads continue at {}",
                    partition, reason, startOffset, uploadedEndOffset);
        }
    }

    /** Uploaded segments were quarantined because records are missing between those segments and the log. */
    record QuarantinedObjects(TopicPartition partition, long belowOffset, String url) implements TierEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: quarantined the objects below offset {} in {}, because a gap separates them from the"
                    + " log. They are kept, but not served, until the gap is filled or retention deletes them",
                    partition, belowOffset, url);
        }
    }
}
