package dev.seedlog.server.share;

import dev.seedlog.env.ShardMessage;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.share.Acknowledgement;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** A message between the shard of a share session and a shard of its partitions. These may be the same. */
sealed interface ShareMessage extends ShardMessage {

    /** A message to the shard of partitions. */
    sealed interface ToPartitions extends ShareMessage {
    }

    /** Changes the partitions of a session. */
    record Update(long sessionId, ShareMember member, List<TopicPartitionId> added, List<TopicPartitionId> forgotten)
            implements ToPartitions {
    }

    /** Ends a session. One that its member has opened again leaves the locks to its successor. */
    record Close(long sessionId, boolean releasesLocks) implements ToPartitions {
    }

    /** Applies acknowledgements. The reply is {@link Acknowledged}. */
    record Acknowledge(long callId, ShareMember member,
            SortedMap<TopicPartitionId, List<Acknowledgement>> acknowledgements) implements ToPartitions {
    }

    /**
     * Acquires records. The reply is {@link Acquired}.
     *
     * @param retriesFailed whether the partitions that had an error are read again, which happens once for a request
     */
    record Acquire(long callId, long sessionId, ShareMember member, AcquireLimits limits, boolean retriesFailed)
            implements ToPartitions {
    }

    /** The acknowledgements are stored, except for those with an error. */
    record Acknowledged(long callId, Map<TopicPartitionId, Rejection> errors) implements ShareMessage {
    }

    /**
     * The records that a shard has acquired.
     *
     * @param waitingBytes the size of the records that were not acquired, because they are less than min_bytes
     * @param hasMore whether another {@link Acquire} may succeed at once; otherwise the shard sends {@link Ready}
     * @param isIdle whether the next request can skip the shard, unless it sends {@link Ready}
     */
    record Acquired(long callId, long sessionId, List<AcquiredBatches> batches, Map<TopicPartitionId, Rejection> errors,
            long waitingBytes, boolean hasMore, boolean isIdle) implements ShareMessage {

        long heapBytes() {
            return batches.stream().mapToLong(AcquiredBatches::heapBytes).sum();
        }
    }

    /** A partition of a session may have records, or an error. */
    record Ready(long sessionId) implements ShareMessage {
    }

    /** A member has opened a session on the sender, which replaces one that it has on the receiver. */
    record Opened(ShareSession.Key key) implements ShareMessage {
    }
}
