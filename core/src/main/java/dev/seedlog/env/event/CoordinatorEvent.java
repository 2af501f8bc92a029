package dev.seedlog.env.event;

import dev.seedlog.base.DurationText;
import dev.seedlog.base.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** A group or transaction coordinator event that cannot be inferred from the coordinator's log records. */
public sealed interface CoordinatorEvent extends LoggedEvent {

    /** A coordinator finished loading its partition. */
    record CoordinatorLoaded(TopicPartition partition, long replayedToOffset, LogExtent log)
            implements CoordinatorEvent, PartitionEvent {
        @Override
        public void log(Logger to) {
            to.info("Partition {}: coordinator loaded records up to offset {}; log from {} to {}, high watermark {}",
                    partition, replayedToOffset, log.startOffset(), log.endOffset(), log.highWatermark());
        }
    }

    /** A coordinator failed to load its partition. */
    record CoordinatorUnavailable(TopicPartition partition, long offset, @Nullable String reason)
            implements CoordinatorEvent, PartitionEvent {
        @Override
        public void log(Logger to) {
            to.error("Partition {}: coordinator unavailable, because the log cannot be read from offset {}: {}",
                    partition, offset, reason);
        }
    }

    /** Offsets that had been idle for at least seven days were deleted, because the group budget needs the memory. */
    record OffsetsReclaimed(Subject subject, int offsets, long idleMs) implements CoordinatorEvent {
        @Override
        public void log(Logger to) {
            to.info("Group {}: deleted {} committed offset(s) after {} without use, because the budget group-bytes"
                    + " needs the memory. Raise seedlog.group.state.max.bytes to keep idle offsets longer",
                    subject.name(), offsets, DurationText.describe(idleMs));
        }
    }

    /** A transaction timed out and is being aborted. */
    record TimedOut(Subject subject, int timeoutMs, String fenced) implements CoordinatorEvent {
        @Override
        public void log(Logger to) {
            to.info("Transaction of {}: aborted after its timeout of {} ms, {} is fenced", subject.name(), timeoutMs,
                    fenced);
        }
    }

    /** A non-classic group got a target assignment for a new group epoch, or lost its last member. */
    record TargetAssigned(Subject subject, int epoch, int members, String assignor, String reason)
            implements CoordinatorEvent {
        @Override
        public void log(Logger to) {
            to.info("Group {}: epoch {}, members {}, assignor {} ({})", subject.name(), epoch, members, assignor,
                    reason);
        }
    }

    /**
     * A member's epoch or assignment changed. The epoch is -1 if the member left, and -2 if it left temporarily.
     *
     * @param assigned the first few partitions that the member may keep, such as "orders-0 orders-1"
     * @param revoking the first few partitions that the member must revoke
     */
    record MemberAssigned(Subject subject, String member, int epoch, String assigned, String revoking)
            implements CoordinatorEvent, Event.Summarized {

        /** Whether the member is no longer in its group. */
        public boolean isRemoved() {
            return epoch == -1;
        }

        @Override
        public String summary() {
            if (isRemoved()) {
                return member + " is removed";
            }
            return member + (epoch < 0 ? " is away" : " has epoch " + epoch) + ", owns [" + assigned + "]"
                    + (revoking.isEmpty() ? "" : ", must revoke [" + revoking + "]");
        }

        @Override
        public void log(Logger to) {
            to.debug("Group {}: member {} has epoch {}, keeps [{}], revokes [{}]", subject.name(), member, epoch,
                    assigned, revoking);
        }
    }

    /** A non-empty group was converted to another group protocol. */
    record Converted(Subject subject, String type, int members) implements CoordinatorEvent, Event.Summarized {
        @Override
        public String summary() {
            return "converted to the " + type + " protocol";
        }

        @Override
        public void log(Logger to) {
            to.info("Group {}: converted to the {} protocol with {} classic members", subject.name(), type, members);
        }
    }

    /** A classic group rebalanced and started a new generation. */
    record Rebalanced(Subject subject, int generation, int members, String protocol, String reason)
            implements CoordinatorEvent {
        @Override
        public void log(Logger to) {
            to.info("Group {}: generation {} -> {}, members {}, protocol {} ({})", subject.name(), generation - 1,
                    generation, members, protocol, reason);
        }
    }
}
