package dev.seedlog.sim.report;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;
import dev.seedlog.txn.TransactionState;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A timeline event derived from a committed coordinator record. Nodes do not emit these events themselves, because that
 * would mean one event per request.
 */
public sealed interface RecordEvent extends Event.Summarized {

    /** A step of a transaction. */
    sealed interface OfTransaction extends RecordEvent {
        /** The producer id and its epoch. */
        Subject producer();
    }

    /** A state transition of a transactional id. */
    record Transition(Subject subject, TransactionState state, Subject producer, List<TopicPartition> partitions)
            implements OfTransaction {
        @Override
        public String summary() {
            return state + ", " + producer + (partitions.isEmpty() ? "" : ", " + partitions);
        }
    }

    /** The end of a transaction in a partition. The subject is its transactional id, if that is known. */
    record Marker(Subject subject, boolean isCommit, Subject producer, TopicPartition partition, long offset)
            implements OfTransaction {
        @Override
        public String summary() {
            return (isCommit ? "commit" : "abort") + " marker of " + producer + " in " + partition
                    + " at offset " + offset;
        }
    }

    /** An offset commit by a group. The producer is set if the commit is transactional. */
    record OffsetCommitted(Subject subject, TopicPartition partition, long offset, @Nullable Subject producer)
            implements RecordEvent {
        @Override
        public String summary() {
            return "committed offset " + offset + " of " + partition
                    + (producer == null ? "" : " in a transaction of " + producer);
        }
    }

    /** A new epoch of a member in a consumer or streams group. The coordinator reports its partitions. */
    record MemberEpoch(Subject subject, String memberId, String clientId, int epoch) implements RecordEvent {
        @Override
        public String summary() {
            return "stored epoch " + epoch + " of " + memberId;
        }
    }

    /** The partition assignment for one group generation. */
    record Assigned(Subject subject, int generation, List<Share> shares) implements RecordEvent {

        /** The partitions of one member. */
        public record Share(String memberId, String clientId, String partitions) {
        }

        @Override
        public String summary() {
            return "generation " + generation + (shares.isEmpty() ? " is empty" : " assigns " + shares.stream()
                    .map(share -> share.memberId + " " + share.partitions).collect(Collectors.joining(", ")));
        }
    }
}
