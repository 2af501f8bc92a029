package dev.seedlog.env.event;

import dev.seedlog.base.TopicPartition;
import org.slf4j.Logger;

/** An event on the leader of a share partition. The event's subject is the share group. */
public sealed interface ShareEvent extends LoggedEvent, Event.Summarized {

    TopicPartition partition();

    @Override
    default void log(Logger to) {
        to.debug("Group {}: {}", subject().name(), summary());
    }

    /** The leader has read the state from the share coordinator. */
    record PartitionLoaded(Subject subject, TopicPartition partition, int stateEpoch, long startOffset, long endOffset)
            implements ShareEvent {
        @Override
        public String summary() {
            return partition + " loaded in state epoch " + stateEpoch + ", from offset " + startOffset + " to "
                    + endOffset;
        }
    }

    /** The leader discarded the share partition's in-memory state, including its acquisition locks. */
    record PartitionUnloaded(Subject subject, TopicPartition partition, long startOffset, String reason)
            implements ShareEvent {
        @Override
        public String summary() {
            return partition + " unloaded at offset " + startOffset + ", because " + reason;
        }
    }

    /** Acquisition locks expired because members did not acknowledge the records in time. */
    record LocksExpired(Subject subject, TopicPartition partition, long count) implements ShareEvent {
        @Override
        public String summary() {
            return "the locks of " + count + " records of " + partition + " expired";
        }
    }
}
