package dev.seedlog.replica.repair;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.storage.ReplicaLogEnd;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Queries other brokers for the log end offset and last leader epoch of their replicas, so that the replicas of a
 * partition can be compared.
 */
@FunctionalInterface
public interface PeerLogs {
    /** A partition in a leader epoch. Its logs do not change in that epoch until a leader serves it. */
    record PartitionInEpoch(TopicPartition name, Uuid topicId, int leaderEpoch)
            implements Comparable<PartitionInEpoch> {
        private static final Comparator<PartitionInEpoch> ORDER = Comparator.comparing(PartitionInEpoch::name)
                .thenComparing(PartitionInEpoch::topicId).thenComparingInt(PartitionInEpoch::leaderEpoch);

        @Override
        public int compareTo(PartitionInEpoch other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * Looks up the log ends on another broker.
     *
     * @param done called once, possibly before this method returns; omits partitions for which the broker returned no
     *     log end
     */
    void findEnds(int brokerId, List<PartitionInEpoch> partitions, Consumer<Map<PartitionInEpoch, ReplicaLogEnd>> done);
}
