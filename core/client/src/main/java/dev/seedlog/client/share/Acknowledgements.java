package dev.seedlog.client.share;

import dev.seedlog.client.share.ClientShareRequest.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Buffers a share session's acknowledgements until they are sent. */
final class Acknowledgements {

    /** The ranges of each partition, by first offset. */
    private final SortedMap<AssignedPartition, TreeMap<Long, Range>> pending = new TreeMap<>();

    /** Adds a range. It replaces one with the same first offset, and must not overlap others. */
    void add(AssignedPartition partition, Range range) {
        pending.computeIfAbsent(partition, unseen -> new TreeMap<>()).put(range.firstOffset(), range);
    }

    Set<AssignedPartition> partitions() {
        return pending.keySet();
    }

    /** The ranges of each partition in their order. Neighbors of the same type become one. */
    SortedMap<AssignedPartition, List<Range>> merged() {
        SortedMap<AssignedPartition, List<Range>> merged = new TreeMap<>();
        pending.forEach((partition, ranges) -> {
            List<Range> joined = new ArrayList<>();
            for (Range range : ranges.values()) {
                Range last = joined.isEmpty() ? null : joined.getLast();
                if (last != null && last.type() == range.type() && last.lastOffset() + 1 == range.firstOffset()) {
                    joined.set(joined.size() - 1, new Range(last.firstOffset(), range.lastOffset(), range.type()));
                } else {
                    joined.add(range);
                }
            }
            merged.put(partition, joined);
        });
        return merged;
    }

    void clear() {
        pending.clear();
    }
}
