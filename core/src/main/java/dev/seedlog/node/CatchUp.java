package dev.seedlog.node;

import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a broker has rejoined its ISRs since it was last unfenced. A rolling restart waits for that before it
 * stops the next node.
 *
 * <p>Each replica counts only until it has joined once, so a follower that lags under load does not make its broker
 * unready. A replica does not count while it cannot join: its partition has no leader, or its directory is offline.
 * Nor does one that a reassignment adds, because the partition has its former replicas without it.
 */
final class CatchUp {

    /** The replicas that have not joined; null until the first question after an unfencing. */
    private @Nullable List<TopicPartitionId> lagging;

    /** The broker was fenced, so it has to join its ISRs again. */
    void restart() {
        lagging = null;
    }

    /**
     * Whether an unfenced broker has caught up.
     *
     * @param hasOfflineDirectory without one, a replica in an unknown directory was on a disk that has been replaced,
     *     and is fetched again
     */
    boolean isComplete(MetadataImage image, BrokerImage broker, boolean hasOfflineDirectory) {
        List<TopicPartitionId> before = lagging == null ? findLagging(image, broker) : lagging;
        List<TopicPartitionId> remaining = new ArrayList<>();
        boolean isComplete = true;
        for (TopicPartitionId id : before) {
            PartitionImage partition = image.topics().partition(id.topicId(), id.partitionId());
            if (partition != null && lags(partition, broker)) {
                remaining.add(id);
                isComplete &= !partition.hasLeader() || hasOfflineDirectory && isOffline(partition, broker);
            }
        }
        lagging = remaining;
        return isComplete;
    }

    private static List<TopicPartitionId> findLagging(MetadataImage image, BrokerImage broker) {
        List<TopicPartitionId> found = new ArrayList<>();
        for (TopicImage topic : image.topics().byId().values()) {
            topic.partitions().forEach((number, partition) -> {
                if (lags(partition, broker)) {
                    found.add(new TopicPartitionId(topic.id(), number));
                }
            });
        }
        return found;
    }

    private static boolean lags(PartitionImage partition, BrokerImage broker) {
        int id = broker.id();
        return partition.replicas().containsInt(id) && !partition.isr().containsInt(id)
                && !partition.assignment().adding().containsInt(id);
    }

    private static boolean isOffline(PartitionImage partition, BrokerImage broker) {
        return !partition.isIncomplete(broker.id()) && !broker.hasOnlineDirectory(partition.directoryOf(broker.id()));
    }
}
