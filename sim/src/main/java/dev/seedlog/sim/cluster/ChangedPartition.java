package dev.seedlog.sim.cluster;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import java.util.function.Consumer;

/**
 * A partition that differs between two metadata images. The images may be several metadata changes apart.
 *
 * @param topic the topic in the later image
 * @param number the partition number
 * @param was the earlier state
 * @param is the later state
 */
public record ChangedPartition(TopicImage topic, int number, PartitionImage was, PartitionImage is) {

    /** Passes on all changed partitions, in a fixed order. */
    public static void forEach(MetadataImage before, MetadataImage after, Consumer<ChangedPartition> action) {
        if (before.topics() == after.topics()) {
            return;
        }
        for (TopicImage topic : after.topics().byId().values()) {
            TopicImage known = before.topics().topic(topic.id());
            if (known != null && known != topic) {
                topic.partitions().forEach((number, is) -> {
                    PartitionImage was = known.partition(number);
                    if (was != null && was != is) {
                        action.accept(new ChangedPartition(topic, number, was, is));
                    }
                });
            }
        }
    }

    /** The topic and partition. */
    public TopicPartition partition() {
        return new TopicPartition(topic.name(), number);
    }
}
