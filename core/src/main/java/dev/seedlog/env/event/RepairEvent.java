package dev.seedlog.env.event;

import dev.seedlog.base.TopicPartition;
import java.util.List;
import org.slf4j.Logger;

/** A replica has found damage, or repairs it. */
public sealed interface RepairEvent extends PartitionEvent {

    /** Batches of a segment are corrupt. */
    record FoundDamage(TopicPartition partition, String range, String path) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.error("Partition {}: cannot read {} in {}; they are fetched again if another replica has them",
                    partition, range, path);
        }
    }

    /** An operator has given up damaged records. The command prints that itself. */
    record GaveUpRange(Subject subject, String range) implements Event {
    }

    /** No replica has the records of a damaged range. */
    record SkipsRange(TopicPartition partition, String range) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: no other replica has {}; readers skip them", partition, range);
        }
    }

    /** A file that is derived from a segment is corrupt. */
    record FoundDamagedIndex(TopicPartition partition, String segment) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: an index or the producer snapshot of {} is damaged", partition, segment);
        }
    }

    /** The indexes of a segment were written again from its batches. */
    record RebuiltIndexes(TopicPartition partition, String segment) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: rebuilt the indexes of {}", partition, segment);
        }
    }

    /** Damaged checkpoints of a log are written again from memory. */
    record RewroteFiles(TopicPartition partition, String names, String directory) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: writes {} in {} again, because of damage", partition, names, directory);
        }
    }

    /** A segment that was deleted while it was open gets a name again. */
    record RestoredSegment(TopicPartition partition, String path) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: {} was deleted; it is written again", partition, path);
        }
    }

    /** The leader's batches have replaced damaged ones. */
    record RepairedRange(TopicPartition partition, String range, String setAsideIn) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: repaired {} with the leader's batches; the damaged bytes are set aside in {}",
                    partition, range, setAsideIn);
        }
    }

    /** A set-aside file whose records are in the log again was deleted. */
    record DeletedRefetchedFile(TopicPartition partition, String path, long sizeBytes) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: deleted {} ({} bytes), which exceeds seedlog.set.aside.max.bytes; the log has"
                    + " all its records again", partition, path, sizeBytes);
        }
    }

    /** A set-aside file whose records are in the log again was marked as such. */
    record RenamedRefetchedFile(TopicPartition partition, String path, String renamed) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: renamed {} to {}; the log has all its records again", partition, path, renamed);
        }
    }

    /** All damage of a log is repaired. */
    record Repaired(TopicPartition partition) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: the log has no damage any more", partition);
        }
    }

    /** The leader lacks the damaged records too. */
    record PostponedRepair(TopicPartition partition, int leaderId, String range, int brokerId) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: leader {} is damaged too and cannot repair {}; broker {} rejoins the ISR and"
                    + " retries later. If this lasts, see 'seedlog give-up'", partition, leaderId, range, brokerId);
        }
    }

    /** A damaged replica has left the ISR, and leads no more. */
    record Resigned(TopicPartition partition, int brokerId, int leaderId, List<Integer> isr) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: broker {} has resigned because of damage; leader {}, ISR {}", partition, brokerId,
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

    /** A replica truncates its log in front of the damage. */
    record BeganRefetch(TopicPartition partition, long fromOffset, String range) implements RepairEvent {
        @Override
        public void log(Logger to) {
            to.warn("Partition {}: fetches its log again from offset {} on, to repair {}", partition, fromOffset,
                    range);
        }
    }
}
