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
 * leaderless partition can be compared.
 */
@FunctionalInterface
public interface PeerLogs {
    /** A partition that has no leader in an epoch, so that its logs do not change. */
    record Leaderless(TopicPartition name, Uuid topicId, int leaderEpoch) implements Comparable<Leaderless> {
        private static final Comparator<Leaderless> ORDER = Comparator.comparing(Leaderless::name)
                .thenComparing(Leaderless::topicId).thenComparingInt(Leaderless::leaderEpoch);

        @Override
        public int compareTo(Leaderless other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * Looks up the log ends on another broker.
     *
     * @param done called once, possibly before this method returns; omits partitions for which the broker returned no
     *     log end
     */
    void findEnds(int brokerId, List<Leaderless> partitions, Consumer<Map<Leaderless, ReplicaLogEnd>> done);
}
