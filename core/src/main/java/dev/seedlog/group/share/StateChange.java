package dev.seedlog.group.share;

import dev.seedlog.machine.CompositeResult;
import dev.seedlog.metadata.TopicPartitionId;
import java.util.List;
import java.util.SortedMap;

/**
 * A request from the group coordinator to the share coordinator to initialize or delete share partition state.
 *
 * @param id identifies the change when it {@linkplain ShareGroups#end ends}
 * @param stateEpoch the group epoch
 * @param startOffsets the affected partitions and, for an initialization, their start offsets; -1 lets the partition
 *     leader choose the start offset
 */
public record StateChange(String groupId, long id, Kind kind, int stateEpoch,
        SortedMap<TopicPartitionId, Long> startOffsets) implements CompositeResult {

    /** The operation to perform on the share partition state. */
    public enum Kind {
        INITIALIZE,
        DELETE,
        /** Recreates the state that the share coordinators have lost, and leaves all other state unchanged. */
        REPAIR
    }

    @Override
    public List<?> parts() {
        return List.of(startOffsets);
    }
}
