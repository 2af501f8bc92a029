package dev.seedlog.sim.journal;

import dev.seedlog.base.TopicPartition;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A range of offsets in one partition, from {@code first} to {@code last} inclusive. */
public record RecordRange(TopicPartition partition, long first, long last) {

    /** Merges ascending ranges into a single range per partition. */
    public static List<RecordRange> spanning(Stream<RecordRange> parts) {
        return List.copyOf(parts.collect(Collectors.toMap(RecordRange::partition, part -> part,
                (low, high) -> new RecordRange(low.partition, low.first, high.last), TreeMap::new)).values());
    }

    boolean isBefore(RecordRange other) {
        return partition.equals(other.partition) && last < other.first;
    }

    public boolean contains(RecordRange other) {
        return partition.equals(other.partition) && first <= other.first && other.last <= last;
    }

    /** For example {@code orders-0@17} or {@code orders-0@17..20}. */
    @Override
    public String toString() {
        return partition + "@" + first + (first == last ? "" : ".." + last);
    }
}
