package dev.seedlog.sim.oracle.response;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.report.RecordEvent;
import dev.seedlog.txn.TransactionState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A claim that a coordinator makes in a message. The claim must be backed by a committed record, or a failover could
 * undo it.
 *
 * @param subject the group, or the producer id with its epoch
 * @param fact the claim as text; equal claims have equal text
 */
record Promise(Subject subject, String fact) {

    static Promise epoch(Subject producer) {
        return new Promise(producer, "the epoch");
    }

    static Promise partition(Subject producer, TopicPartition partition) {
        return new Promise(producer, partition + " in the transaction");
    }

    static Promise outcome(Subject producer, boolean isCommit) {
        return new Promise(producer, isCommit ? "the commit" : "the abort");
    }

    static Promise marker(Subject producer, TopicPartition partition) {
        return new Promise(producer, "the marker in " + partition);
    }

    static Promise offset(Subject group, TopicPartition partition, long offset) {
        return new Promise(group, "offset " + offset + " in " + partition);
    }

    static Promise assignment(Subject group, int generation) {
        return new Promise(group, "the assignment for generation " + generation);
    }

    static Promise memberEpoch(Subject group, @Nullable String memberId, int epoch) {
        return new Promise(group, "epoch " + epoch + " of member " + memberId);
    }

    /** The promises that a committed record keeps. */
    static List<Promise> keptBy(Event event) {
        List<Promise> kept = new ArrayList<>();
        if (event instanceof RecordEvent.Transition step) {
            kept.add(epoch(step.producer()));
            step.partitions().forEach(partition -> kept.add(partition(step.producer(), partition)));
            if (step.state().isPrepared()) {
                kept.add(outcome(step.producer(), step.state() == TransactionState.PREPARE_COMMIT));
            }
        } else if (event instanceof RecordEvent.Marker marker) {
            kept.add(marker(marker.producer(), marker.partition()));
        } else if (event instanceof RecordEvent.OffsetCommitted commit) {
            kept.add(offset(commit.subject(), commit.partition(), commit.offset()));
        } else if (event instanceof RecordEvent.Assigned assigned) {
            kept.add(assignment(assigned.subject(), assigned.generation()));
        } else if (event instanceof RecordEvent.MemberEpoch member) {
            // SyncGroup returns the epoch of a classic member as its generation.
            kept.add(assignment(member.subject(), member.epoch()));
            kept.add(memberEpoch(member.subject(), member.memberId(), member.epoch()));
        }
        return kept;
    }

    @Override
    public String toString() {
        return fact + " of " + subject;
    }
}
