package dev.seedlog.env.event;

import dev.seedlog.base.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Log recovery found a problem or finished. */
public sealed interface RecoveryEvent extends PartitionEvent {

    /** A log was loaded after recovery verified its last segments. */
    record Recovered(TopicPartition partition, long startOffset, long endOffset, long checkedFromOffset,
            long replayedFromOffset) implements RecoveryEvent, WithEnd {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: recovered log from {} to {}; checked from offset {} on, replayed producers from"
                    + " offset {} on", partition, startOffset, endOffset, checkedFromOffset, replayedFromOffset);
        }
    }

    /** A log cannot be loaded. */
    record RecoveryFailed(TopicPartition partition, String directory, @Nullable String reason)
            implements RecoveryEvent {
        @Override
        public void log(Logger to) {
            to.error("cannot load log {}: {}", directory, reason);
        }
    }

    /** Recovery truncated a log at an invalid batch and quarantined the tail, because valid batches followed. */
    record QuarantinedTail(TopicPartition partition, String directory, long endOffset, String reason, long sizeBytes,
            String suffix) implements RecoveryEvent {
        @Override
        public void log(Logger to) {
            to.warn("Log {} ends at offset {}, where {}. {} bytes of valid batches behind it are set aside in files"
                    + " that end with {}: rename one to end with .log to read it with kafka-dump-log", directory,
                    endOffset, reason, sizeBytes, suffix);
        }
    }

    /** A log ends in an invalid batch with no valid batch after it. Such a torn write is expected after a crash. */
    record FoundTornTail(TopicPartition partition, String directory, long endOffset, String reason)
            implements RecoveryEvent {
        @Override
        public void log(Logger to) {
            to.info("Log {} ends at offset {}, where {}; no valid batch follows", directory, endOffset, reason);
        }
    }

    /** The first segments of a log are missing. */
    record FoundStartMissing(TopicPartition partition, String directory, long firstOffset, long startOffset)
            implements RecoveryEvent {
        @Override
        public void log(Logger to) {
            to.warn("Log {} begins at offset {}; its records from offset {} on are missing", directory, firstOffset,
                    startOffset);
        }
    }

    /** The last segment of a log is missing. */
    record FoundEndMissing(TopicPartition partition, String directory, long endOffset, long segmentOffset)
            implements RecoveryEvent {
        @Override
        public void log(Logger to) {
            to.warn("Log {} ends at offset {}; its segment at offset {} is missing", directory, endOffset,
                    segmentOffset);
        }
    }

    /** Recovery quarantined a segment that appears to precede the start of its log. */
    record QuarantinedSegment(TopicPartition partition, String directory, String segment, String suffix)
            implements RecoveryEvent {
        @Override
        public void log(Logger to) {
            to.warn("Log {} seems to begin behind {}, which is set aside under a name that ends with {}", directory,
                    segment, suffix);
        }
    }
}
