package dev.seedlog.share;

import dev.seedlog.metadata.TopicPartitionId;
import java.util.regex.Pattern;

/** Identifies a share partition: the view that one share group has of one partition. */
public record SharePartitionKey(String groupId, TopicPartitionId id) implements Comparable<SharePartitionKey> {

    private static final Pattern PARTITION = Pattern.compile(":[\\w-]{22}:\\d{1,9}");

    /** The key that selects the partition of {@code __share_group_state}: {@code group:topicId:partition}. */
    public String coordinatorKey() {
        return groupId + ":" + id.topicId() + ":" + id.partitionId();
    }

    /** Whether a key in FindCoordinator has the form of a {@link #coordinatorKey}. */
    public static boolean isCoordinatorKey(String key) {
        int groupEnd = key.lastIndexOf(':', key.lastIndexOf(':') - 1);
        return groupEnd > 0 && PARTITION.matcher(key.substring(groupEnd)).matches();
    }

    @Override
    public int compareTo(SharePartitionKey other) {
        int order = groupId.compareTo(other.groupId);
        return order != 0 ? order : id.compareTo(other.id);
    }
}
