package dev.seedlog.client.group;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.wire.ErrorCode;
import java.util.SortedMap;
import java.util.SortedSet;

/** Callbacks of a {@link GroupConsumer}. Records go to its {@code FetchListener}. */
public interface GroupListener {

    /**
     * The member has its assignment of a generation.
     *
     * @param owned all assigned partitions
     * @param added those that it did not have before
     */
    void onAssigned(GroupGeneration generation, SortedSet<TopicPartition> owned, SortedSet<TopicPartition> added);

    /** The member revokes partitions. No other member gets them before this member joins again. */
    void onRevoked(GroupGeneration generation, SortedSet<TopicPartition> revoked);

    /** The member was removed from the group. Other members may already have its partitions. */
    void onLost(GroupGeneration generation, SortedSet<TopicPartition> lost);

    /** Fetching begins at the committed offset; -1 if there is none. */
    void onResumed(GroupGeneration generation, TopicPartition partition, long committed);

    /** A commit is sent. The returned listener receives its result. */
    CommitListener onCommitting(GroupGeneration generation, SortedMap<TopicPartition, Long> offsets);

    /** The member left the group ({@code NONE}) or cannot join it. */
    void onStopped(ErrorCode why);
}
