package dev.seedlog.env.event;

import dev.seedlog.base.TopicPartition;

/** An event whose subject is a partition. */
public interface PartitionEvent extends LoggedEvent {

    TopicPartition partition();

    @Override
    default Subject subject() {
        return Subject.of(partition());
    }

    /** An event that includes the replica's log end offset. */
    interface WithEnd extends PartitionEvent {
        long endOffset();
    }

    /** An event that includes the replica's log start offset, log end offset and high watermark. */
    interface WithExtent extends WithEnd {
        LogExtent log();

        @Override
        default long endOffset() {
            return log().endOffset();
        }
    }
}
