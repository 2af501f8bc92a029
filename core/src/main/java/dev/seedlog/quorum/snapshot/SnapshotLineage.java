package dev.seedlog.quorum.snapshot;

import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a snapshot from the leader could have evolved from this node's committed metadata. A snapshot does not
 * contain the original log batches that {@code HistoryCheck} compares, so a conflicting history has to be detected from
 * the contents, for example from a broker epoch that has decreased.
 */
public final class SnapshotLineage {

    private SnapshotLineage() {
    }

    /** Returns why {@code later} cannot have evolved from {@code known}, or null if no conflict is found. */
    public static @Nullable String contradiction(MetadataImage known, MetadataImage later, int nodeId) {
        for (BrokerImage broker : known.cluster().brokers().values()) {
            BrokerImage other = later.cluster().broker(broker.id());
            if (other != null && other.epoch() < broker.epoch()) {
                return "in its snapshot, the epoch of broker " + broker.id() + " went back from " + broker.epoch()
                        + " to " + other.epoch();
            }
        }
        boolean sharesTopic = false;
        for (TopicImage topic : known.topics().byId().values()) {
            TopicImage other = later.topics().topic(topic.id());
            sharesTopic |= other != null;
            if (other != null && isOlder(other, topic)) {
                return "its snapshot has an older state of topic " + topic.name();
            }
        }
        // Require both signs. Either is legitimate by itself: topics can be deleted, and brokers can be unregistered.
        boolean isUnrelated = !sharesTopic && !known.topics().byId().isEmpty() && isRegistered(known, nodeId)
                && !isRegistered(later, nodeId);
        return isUnrelated ? "its snapshot has neither the registration of this node nor any of its topics" : null;
    }

    private static boolean isOlder(TopicImage topic, TopicImage than) {
        for (Map.Entry<Integer, PartitionImage> partition : than.partitions().entrySet()) {
            PartitionImage other = topic.partition(partition.getKey());
            if (other == null || other.leaderEpoch() < partition.getValue().leaderEpoch()) {
                return true;
            }
        }
        return false;
    }

    private static boolean isRegistered(MetadataImage image, int nodeId) {
        return image.cluster().broker(nodeId) != null || image.cluster().controllers().containsKey(nodeId);
    }
}
