package dev.seedlog.env.event;

import dev.seedlog.base.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** An event of a group or transaction coordinator that its records do not show. */
public sealed interface CoordinatorEvent extends LoggedEvent {

    /** A coordinator has read its partition. */
    record CoordinatorLoaded(TopicPartition partition, long replayedToOffset, LogExtent log)
            implements CoordinatorEvent, PartitionEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: coordinator loaded records up to offset {}; log from {} to {}, high watermark {}",
                    partition, replayedToOffset, log.startOffset(), log.endOffset(), log.highWatermark());
        }
    }

    /** A coordinator cannot read its partition. */
    record CoordinatorUnavailable(TopicPartition partition, long offset, @Nullable String reason)
            implements CoordinatorEvent, PartitionEvent {
        @Override
        public void log(Logger to) {
            to.error("Partition {}: coordinator unavailable, because the log cannot be read from offset {} on: {}",
                    partition, offset, reason);
        }
    }

    /** A transaction is aborted after its timeout. */
    record TimedOut(Subject subject, int timeoutMs, String fenced) implements CoordinatorEvent {
        @Override
        public void log(Logger to) {
            to.info("Transaction of {}: aborted after its timeout of {} ms, {} is fenced", subject.name(), timeoutMs,
                    fenced);
        }
    }

    /** A group has a new generation. */
    record Rebalanced(Subject subject, int generation, int members, String protocol, String reason)
            implements CoordinatorEvent {
        @Override
        public void log(Logger to) {
            to.info("Group {}: generation {} -> {}, members {}, protocol {} ({})", subject.name(), generation - 1,
                    generation, members, protocol, reason);
        }
    }
}
