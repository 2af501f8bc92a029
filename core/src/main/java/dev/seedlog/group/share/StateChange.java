package dev.seedlog.group.share;

import dev.seedlog.metadata.TopicPartitionId;
import java.util.SortedMap;

/**
 * A request that a group needs at the share coordinator: to initialize the states of partitions, or to delete them.
 *
 * @param id identifies the change when it {@linkplain ShareGroups#end ends}
 * @param stateEpoch the group epoch
 * @param startOffsets the partitions; for an initialization with their start offsets, where -1 leaves it to the leader
 */
public record StateChange(String groupId, long id, Kind kind, int stateEpoch,
        SortedMap<TopicPartitionId, Long> startOffsets) {

    /** The request. */
    public enum Kind {
        INITIALIZE, DELETE
    }
}
