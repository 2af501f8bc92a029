package dev.seedlog.server.share;

import dev.seedlog.env.ShardMessage;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.share.Acknowledgement;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * A message between the shard that holds a share session and a shard that hosts some of the session's partitions. The
 * two may be the same shard.
 */
sealed interface ShareMessage extends ShardMessage {

    /** A message to the shard that hosts the partitions. */
    sealed interface ToPartitions extends ShareMessage {
    }

    /** Changes the partitions of a session. */
    record Update(long sessionId, ShareMember member, List<TopicPartitionId> added, List<TopicPartitionId> forgotten)
            implements ToPartitions {
        @Override
        public long unchargedBytes() {
            return StateBudget.sizeBytes(member.groupId()) + (long) ELEMENT_BYTES * (added.size() + forgotten.size());
        }
    }

    /** Closes a session. If the member has opened a replacement session, the new session inherits the locks. */
    record Close(long sessionId, boolean releasesLocks) implements ToPartitions {
    }

    /** Applies acknowledgements. The reply is {@link Acknowledged}. */
    record Acknowledge(long callId, ShareMember member,
            SortedMap<TopicPartitionId, List<Acknowledgement>> acknowledgements) implements ToPartitions {
        @Override
        public long unchargedBytes() {
            return StateBudget.sizeBytes(member.groupId())
                    + ELEMENT_BYTES * acknowledgements.values().stream().mapToLong(each -> 1L + each.size()).sum();
        }
    }

    /**
     * Acquires records. The reply is {@link Acquired}.
     *
     * @param retriesFailed whether the partitions that had an error are read again, which happens once for a request
     * @param onlyCounts whether the shard only reports its available bytes, even if they reach min_bytes
     */
    record Acquire(long callId, long sessionId, ShareMember member, AcquireLimits limits, boolean retriesFailed,
            boolean onlyCounts) implements ToPartitions {
    }

    /** Reports that the acknowledgements were persisted, except for the partitions listed in {@code errors}. */
    record Acknowledged(long callId, Map<TopicPartitionId, Rejection> errors) implements ShareMessage {
    }

    /**
     * The records that a shard has acquired.
     *
     * @param waitingBytes the size of the records that were not acquired, because the fetch waits for min_bytes
     * @param hasMore whether another {@link Acquire} may succeed immediately; otherwise the shard sends {@link Ready}
     * @param isIdle whether the next request can skip the shard, unless it sends {@link Ready}
     */
    record Acquired(long callId, long sessionId, List<AcquiredBatches> batches, Map<TopicPartitionId, Rejection> errors,
            long waitingBytes, boolean hasMore, boolean isIdle) implements ShareMessage {

        long heapBytes() {
            return batches.stream().mapToLong(AcquiredBatches::heapBytes).sum();
        }
    }

    /** Notifies a session that one of its partitions may have records or an error. */
    record Ready(long sessionId) implements ShareMessage {
    }

    /** A member opened a session on the sending shard, replacing any session that it has on the receiving shard. */
    record Opened(ShareSession.Key key) implements ShareMessage {
        @Override
        public long unchargedBytes() {
            return ELEMENT_BYTES + StateBudget.sizeBytes(key.groupId());
        }
    }

    /** Announces the number of sessions that a user now has on the sending shard. */
    record SessionCount(String user, int count) implements ShareMessage {
    }

    /** Asks a shard to evict one session of the user with the most sessions, if the broker is still over its limit. */
    record Evict() implements ShareMessage {
    }
}
