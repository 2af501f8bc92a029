package dev.seedlog.env.event;

import dev.seedlog.base.TopicPartition;
import java.util.List;
import org.slf4j.Logger;

/** An event reporting that a replica has detected log corruption or is repairing it. */
public sealed interface RepairEvent extends PartitionEvent {

    /** A segment contains corrupt batches. The end offset is exclusive. */
    record FoundCorruption(TopicPartition partition, long startOffset, long endOffset, String problem, String path)
            implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.error("Partition {}: failed to read offsets from {} to before {} ({}) in {}; the records will be"
                    + " fetched again if another replica has them", partition, startOffset, endOffset, problem, path);
        }
    }

    /** An operator discarded corrupt records. The command prints its own message, so this event has no log line. */
    record DiscardedRange(Subject subject, String range) implements Event {
    }

    /** No replica has an intact copy of a corrupt offset range, so readers skip the range. */
    record SkipsRange(TopicPartition partition, String range) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: no other replica has {}; consumers will skip them", partition, range);
        }
    }

    /** A partition's only replica has lost records, or may have. */
    record LostRecords(TopicPartition partition, String what) implements RepairEvent {
        /** The loss and the remedy. */
        public static String describe(String what) {
            return what + ". No other replica has the records. Check the disk, and whether another process deletes"
                    + " files in the log directory. To survive such a loss, increase the replication factor.";
        }

        @Override
        public void log(Logger to) {
            to.warn("Partition {}: {}", partition, describe(what));
        }
    }

    /** A segment's index or producer snapshot is corrupt. */
    record FoundCorruptIndex(TopicPartition partition, String segment) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: an index or the producer snapshot of {} is corrupt", partition, segment);
        }
    }

    /** A segment's indexes were rebuilt from its batches. */
    record RebuiltIndexes(TopicPartition partition, String segment) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: rebuilt the indexes of {}", partition, segment);
        }
    }

    /** A log's corrupt checkpoint files are being rewritten from memory. */
    record RewroteFiles(TopicPartition partition, String names, String directory) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: rewriting {} in {} because of corruption", partition, names, directory);
        }
    }

    /** A segment file was deleted while the broker had it open, and is being recreated. */
    record RestoredSegment(TopicPartition partition, String path) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: {} was deleted while in use; recreating the file", partition, path);
        }
    }

    /** Corrupt batches were replaced with the leader's copies. */
    record RepairedRange(TopicPartition partition, String range, String quarantinedIn) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: repaired {} with the leader's batches; the corrupt bytes are quarantined in {}",
                    partition, range, quarantinedIn);
        }
    }

    /** Missing records were restored from the leader, without truncating the log. */
    record FilledHole(TopicPartition partition, String range) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: restored {} with the leader's batches", partition, range);
        }
    }

    /** A quarantined file was deleted after all its records had been restored to the log. */
    record DeletedRefetchedFile(TopicPartition partition, String path, long sizeBytes) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: deleted {} ({} bytes), which exceeds seedlog.quarantine.max.bytes; the log has"
                    + " all its records again", partition, path, sizeBytes);
        }
    }

    /** A quarantined file is deleted because of its age. Reported immediately before the deletion. */
    record DeletedExpiredFile(TopicPartition partition, String path, long sizeBytes, long retentionMs)
            implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: deleted {} ({} bytes); the quarantine and all readable records are older than"
                    + " retention.ms={}", partition, path, sizeBytes, retentionMs);
        }
    }

    /** A quarantined file was renamed to show that all its records have been restored to the log. */
    record RenamedRefetchedFile(TopicPartition partition, String path, String renamed) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: renamed {} to {}; the log has all its records again", partition, path, renamed);
        }
    }

    /** All corruption in a log has been repaired. */
    record Repaired(TopicPartition partition) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: the log is no longer corrupt", partition);
        }
    }

    /** A repair was postponed because the leader has no intact copy of the records either. */
    record PostponedRepair(TopicPartition partition, int leaderId, String range, int brokerId) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: leader {} also has a corrupt log and cannot repair {}; broker {} will rejoin the ISR"
                    + " and retry later. If this persists, see 'seedlog discard-corrupt'", partition, leaderId, range,
                    brokerId);
        }
    }

    /** A corrupt replica left the ISR and is no longer the leader. */
    record Resigned(TopicPartition partition, int brokerId, int leaderId, List<Integer> isr) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: broker {} resigned because its log is corrupt; leader {}, ISR {}",
                    partition, brokerId,
                    leaderId, isr);
        }
    }

    /** A leader with a corrupt log keeps leading, because an Apache Kafka controller rejected its resignation. */
    record FailedToResign(TopicPartition partition, int brokerId) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: leader {} has a corrupt log but failed to resign, because Apache Kafka controllers"
                    + " do not support that request. Restart this broker to start the repair", partition, brokerId);
        }
    }

    /** A replica is truncating its log to before the corrupt range, in order to fetch the records again. */
    record BeganRefetch(TopicPartition partition, long fromOffset, String range) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: fetching the log again from offset {} to repair {}", partition, fromOffset,
                    range);
        }
    }
}
