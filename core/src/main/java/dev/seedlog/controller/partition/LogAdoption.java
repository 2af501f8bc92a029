package dev.seedlog.controller.partition;

import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReplicaAssignment;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.UnassignedLogs;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.wire.IntList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds a registering broker as a replica of partitions that it has on disk but that the metadata does not assign to it
 * ({@link UnassignedLogs}). These logs are then included when the controller compares logs to choose a leader
 * ({@link UncleanRecovery}). Such logs exist when the metadata was recovered from an older copy. No existing replica is
 * removed, because only comparing the logs shows which log is stale.
 */
public final class LogAdoption {

    /**
     * The maximum number of partitions that one log may add to its topic. A log that needs more is assumed to be
     * misnamed, and is ignored.
     */
    private static final int MAX_ADDED_PARTITIONS = 10_000;

    private final MetadataImage image;
    private final LeadershipChanges changes;
    private final int broker;
    private final List<MetadataRecord> records = new ArrayList<>();
    /** The partition counts of the topics that have grown, by name. */
    private final Map<String, Integer> counts = new TreeMap<>();

    public LogAdoption(MetadataImage image, LeadershipChanges changes, int broker) {
        this.image = image;
        this.changes = changes;
        this.broker = broker;
    }

    /** Returns the records that adopt the logs. Skips logs whose partitions no longer await a log comparison. */
    public List<MetadataRecord> adopt(UnassignedLogs logs) {
        for (TopicPartitionId id : logs.partitions()) {
            TopicImage topic = image.topics().topic(id.topicId());
            PartitionImage partition = topic == null ? null : topic.partition(id.partitionId());
            if (topic != null && partition == null && topic.awaitsComparison()) {
                addPartitions(topic, id.partitionId());
            } else if (topic != null && partition != null && partition.awaitsComparison()
                    && !partition.replicas().containsInt(broker)) {
                addReplica(topic, id.partitionId(), partition);
            }
        }
        return records;
    }

    private void addReplica(TopicImage topic, int number, PartitionImage partition) {
        List<Integer> replicas = new ArrayList<>(partition.replicas());
        replicas.add(broker);
        MetadataRecord record = changes.changer(topic, partition, id -> false)
                .assignment(replicas, partition.assignment().removing(), partition.assignment().adding())
                .directory(broker, DirectoryIds.UNASSIGNED).change(topic.id(), number);
        if (record != null) {
            records.add(record);
        }
    }

    /**
     * Extends the topic up to partition {@code last}. Partition numbers must be consecutive, so the broker also gets an
     * empty replica of each missing partition with a lower number.
     */
    private void addPartitions(TopicImage topic, int last) {
        int count = counts.getOrDefault(topic.name(), topic.partitionCount());
        if (last < count || last - count >= MAX_ADDED_PARTITIONS) {
            return;
        }
        PartitionImage added = PartitionImage.awaitingComparison(
                ReplicaAssignment.of(IntList.of(broker), List.of(DirectoryIds.UNASSIGNED)),
                topic.maxLeaderEpoch(),
                topic.partitions().values().stream().mapToInt(PartitionImage::partitionEpoch).max().orElse(0));
        for (int number = count; number <= last; number++) {
            records.add(added.toRecord(topic.id(), number, image.metadataVersion()));
        }
        counts.put(topic.name(), last + 1);
    }
}
