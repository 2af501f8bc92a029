package dev.seedlog.group.streams;

import dev.seedlog.group.modern.HeartbeatRules;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.wire.message.StreamsGroupDescribeResponse.TaskOffset;
import dev.seedlog.wire.message.StreamsGroupHeartbeatRequest;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state store progress that a streams group member last reported for its process. Reports are not persisted, so a
 * new coordinator has no offsets until the next report. Both lists are sorted by task.
 *
 * @param offsets for each task, the sum of the changelog offsets that the task's state stores have reached
 * @param endOffsets for each task, the sum of the task's changelog end offsets
 */
record TaskOffsets(List<TaskOffset> offsets, List<TaskOffset> endOffsets) {

    static final TaskOffsets NONE = new TaskOffsets(List.of(), List.of());

    /** The heap for both offsets of a task whose subtopology has a short id. */
    static final int USUAL_TASK_BYTES = 192;

    private static final int ENTRY_BYTES = 44;

    /**
     * The report after a request. A null list is unchanged.
     *
     * @throws dev.seedlog.machine.RejectedException with INVALID_REQUEST if a list has a task twice
     */
    TaskOffsets merge(StreamsGroupHeartbeatRequest request) {
        return new TaskOffsets(merge(offsets, request.taskOffsets()), merge(endOffsets, request.taskEndOffsets()));
    }

    private static List<TaskOffset> merge(List<TaskOffset> last,
            @Nullable List<StreamsGroupHeartbeatRequest.TaskOffset> sent) {
        if (sent == null) {
            return last;
        }
        SortedSet<TaskOffset> sorted =
                new TreeSet<>(Comparator.comparing(TaskOffset::subtopologyId).thenComparingInt(TaskOffset::partition));
        for (StreamsGroupHeartbeatRequest.TaskOffset each : sent) {
            HeartbeatRules.require(sorted.add(TaskOffset.builder().subtopologyId(each.subtopologyId())
                    .partition(each.partition()).offset(each.offset()).build()), "Duplicate task in task offsets.");
        }
        return List.copyOf(sorted);
    }

    long sizeBytes() {
        return Stream.concat(offsets.stream(), endOffsets.stream())
                .mapToLong(each -> ENTRY_BYTES + StateBudget.sizeBytes(each.subtopologyId())).sum();
    }
}
