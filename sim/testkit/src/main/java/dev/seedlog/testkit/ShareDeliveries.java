package dev.seedlog.testkit;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.journal.RecordRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Finds the records that a share group archived without a member accepting or rejecting them, typically because they
 * reached the delivery limit. Archived records do not count as lag, so the group would otherwise appear healthy.
 */
final class ShareDeliveries {

    /** The offsets that members have acquired but not completed, by group id. */
    private final Map<String, Map<TopicPartition, NavigableSet<Long>>> incomplete = new HashMap<>();

    void onAcquired(String group, RecordRange range) {
        LongStream.rangeClosed(range.first(), range.last()).forEach(offsetsOf(group, range.partition())::add);
    }

    /** Called when a member accepts or rejects records, or reports their offsets as a gap. */
    void onCompleted(String group, RecordRange range) {
        offsetsOf(group, range.partition()).subSet(range.first(), true, range.last(), true).clear();
    }

    private NavigableSet<Long> offsetsOf(String group, TopicPartition partition) {
        return incomplete.computeIfAbsent(group, unseen -> new TreeMap<>())
                .computeIfAbsent(partition, unseen -> new TreeSet<>());
    }

    /** Returns the incomplete records below the group's start offsets, as contiguous ranges. */
    List<RecordRange> archived(String group, Map<TopicPartition, Long> startOffsets) {
        List<RecordRange> ranges = new ArrayList<>();
        incomplete.getOrDefault(group, Map.of()).forEach((partition, offsets) -> {
            for (long offset : offsets.headSet(startOffsets.getOrDefault(partition, 0L))) {
                long first = offsets.contains(offset - 1) ? ranges.removeLast().first() : offset;
                ranges.add(new RecordRange(partition, first, offset));
            }
        });
        return ranges;
    }
}
