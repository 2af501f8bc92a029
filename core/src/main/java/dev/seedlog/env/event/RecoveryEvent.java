package dev.seedlog.env.event;

import dev.seedlog.base.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** An event reporting that log recovery has found a problem or has finished. */
public sealed interface RecoveryEvent extends PartitionEvent {

    /** A log was loaded after recovery verified its last segments. */
    record Recovered(TopicPartition partition, long startOffset, long endOffset, long checkedFromOffset,
            long replayedFromOffset) implements RecoveryEvent, WithEnd {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: recovered log from {} to {}; checked from offset {}, replayed producer state from"
                    + " offset {}", partition, startOffset, endOffset, checkedFromOffset, replayedFromOffset);
        }
    }

    /** A log cannot be loaded. */
    record RecoveryFailed(TopicPartition partition, String directory, @Nullable String reason)
            implements RecoveryEvent {
        @Override
        public void log(Logger to) {
            to.error("Failed to load log {}: {}", directory, reason);
        }
    }

    /** Recovery truncated a log at an invalid batch and quarantined the tail, because valid batches followed. */
    record QuarantinedTail(TopicPartition partition, String directory, long endOffset, String reason, long sizeBytes,
            String suffix) implements RecoveryEvent {
        @Override
        public void log(Logger to) {
            to.warn("Log {} ends at offset {} ({}). Quarantined {} bytes of later valid batches in files that end with"
                    + " {}. To read such a file with kafka-dump-log, rename it to end with .log", directory,
                    endOffset, reason, sizeBytes, suffix);
        }
    }

    /** A log ends in an invalid batch with no valid batch after it. Such a torn write is expected after a crash. */
    record FoundTornTail(TopicPartition partition, String directory, long endOffset, String reason,
            long quarantinedBytes)
            implements RecoveryEvent {
        @Override
        public void log(Logger to) {
            to.info("Log {} ends at offset {} ({}); no valid batch follows. Quarantined {} invalid bytes", directory,
                    endOffset, reason, quarantinedBytes);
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
            to.warn("Log {} appears to start after segment {}; quarantined the segment with the suffix {}", directory,
                    segment, suffix);
        }
    }
}
