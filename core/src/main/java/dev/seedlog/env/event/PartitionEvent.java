package dev.seedlog.env.event;

import dev.seedlog.base.TopicPartition;

/** An event whose subject is a partition. */
public interface PartitionEvent extends LoggedEvent {

    TopicPartition partition();

    @Override
    default Subject subject() {
        return Subject.of(partition());
    }

    /** An event that shows where the log of its replica ends. */
    interface WithEnd extends PartitionEvent {
        long endOffset();
    }

    /** An event that has all offsets of the log of its replica. */
    interface WithExtent extends WithEnd {
        LogExtent log();

        @Override
        default long endOffset() {
            return log().endOffset();
        }
    }
}
