package dev.seedlog.node;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.UnassignedLogs;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds local partition logs that the metadata does not assign to this broker after the metadata has been recovered
 * from an older copy ({@link UnassignedLogs}). The search runs before registration, because the broker would afterwards
 * treat these logs as stray and quarantine them.
 */
final class UnassignedLogFinder {

    private static final Logger LOG = LoggerFactory.getLogger(UnassignedLogFinder.class);

    private UnassignedLogFinder() {
    }

    /** Returns the unassigned logs in online directories for which the controller has yet to compare replica logs. */
    static UnassignedLogs find(List<LogDirectory> directories, MetadataImage metadata, int brokerId) {
        SortedSet<TopicPartitionId> found = new TreeSet<>();
        for (LogDirectory directory : directories) {
            for (TopicPartition name : directory.health().isOnline() ? new TreeSet<>(directory.foundPartitions())
                    : List.<TopicPartition>of()) {
                TopicImage topic = metadata.topics().topic(name.topic());
                if (topic != null && isWanted(topic, name.partition(), brokerId) && isOf(topic, directory, name)) {
                    found.add(new TopicPartitionId(topic.id(), name.partition()));
                }
            }
        }
        return new UnassignedLogs(found);
    }

    private static boolean isWanted(TopicImage topic, int number, int brokerId) {
        PartitionImage partition = topic.partition(number);
        return partition == null ? topic.awaitsComparison()
                : partition.awaitsComparison() && !partition.replicas().containsInt(brokerId);
    }

    private static boolean isOf(TopicImage topic, LogDirectory directory, TopicPartition name) {
        String path = directory.path() + "/" + name;
        try {
            return PartitionMetadata.read(directory.context().disk(), directory.context().probes(), path)
                    .equals(topic.id());
        } catch (DiskException e) {
            LOG.warn("Not reporting the log in {} to the controller, because its topic id is unreadable: {}",
                    path, e.getMessage());
            return false;
        }
    }
}
