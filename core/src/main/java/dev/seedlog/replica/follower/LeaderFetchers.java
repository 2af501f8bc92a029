package dev.seedlog.replica.follower;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.metric.MetricReport;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A shard's fetchers for one leader. One fetcher is usually enough, but several connections replicate faster when TCP
 * congestion control limits each connection. A fetcher connects only once it has a partition.
 */
final class LeaderFetchers {

    private final List<ReplicaFetcher> fetchers;

    LeaderFetchers(int count, Supplier<ReplicaFetcher> factory) {
        this.fetchers = Stream.generate(factory).limit(count).toList();
    }

    /** The fetcher of a partition. A shard owns every {@code shards}-th partition of a topic. */
    ReplicaFetcher of(TopicPartition partition, int shards) {
        int number = Math.floorDiv(partition.topic().hashCode() + partition.partition(), shards);
        return fetchers.get(Math.floorMod(number, fetchers.size()));
    }

    void forEach(Consumer<ReplicaFetcher> action) {
        for (int i = 0; i < fetchers.size(); i++) {
            action.accept(fetchers.get(i));
        }
    }

    boolean isEmpty() {
        for (int i = 0; i < fetchers.size(); i++) {
            if (!fetchers.get(i).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /**
     * See {@link ReplicaFetcher#pollUnreachable}. A fetcher without partitions is ignored, unless no fetcher for this
     * leader has partitions.
     */
    boolean pollUnreachable() {
        boolean isUnreachable = false;
        for (int i = 0; i < fetchers.size(); i++) {
            isUnreachable |= fetchers.get(i).pollUnreachable() && (!fetchers.get(i).isEmpty() || isEmpty());
        }
        return isUnreachable;
    }

    void report(MetricReport report, int leader, boolean eachPartition) {
        for (int i = 0; i < fetchers.size(); i++) {
            fetchers.get(i).report(report, i, leader, eachPartition);
        }
    }
}
