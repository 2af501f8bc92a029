package dev.seedlog.group.modern;

import java.util.Arrays;
import org.pcollections.TreePMap;

/**
 * An immutable count of how many members own each partition. During replay of a compacted log, a partition can
 * temporarily have two owners, because the record in which the old owner released it has been compacted away
 * (KAFKA-19862). The counts are correct again once the latest records of both members have been replayed.
 */
public final class OwnerCounts<K extends Comparable<K>> {

    /** Neighbours share an array, which takes less heap and fewer changes of the map than an entry each. */
    private static final int CHUNK_PARTITIONS = 16;

    private final TreePMap<Chunk<K>, int[]> chunks;

    private record Chunk<K extends Comparable<K>>(K topic, int index) implements Comparable<Chunk<K>> {
        static <K extends Comparable<K>> Chunk<K> of(K topic, int partition) {
            return new Chunk<>(topic, Math.floorDiv(partition, CHUNK_PARTITIONS));
        }

        @Override
        public int compareTo(Chunk<K> other) {
            int order = topic.compareTo(other.topic);
            return order != 0 ? order : Integer.compare(index, other.index);
        }
    }

    private OwnerCounts(TreePMap<Chunk<K>, int[]> chunks) {
        this.chunks = chunks;
    }

    public static <K extends Comparable<K>> OwnerCounts<K> empty() {
        return new OwnerCounts<K>(TreePMap.empty());
    }

    public int of(K topic, int partition) {
        int[] counts = chunks.get(Chunk.of(topic, partition));
        return counts == null ? 0 : counts[Math.floorMod(partition, CHUNK_PARTITIONS)];
    }

    /** The counts after one member's partitions have changed. */
    public OwnerCounts<K> replace(Assignment<K> before, Assignment<K> after) {
        return plus(before.minus(after), -1).plus(after.minus(before), 1);
    }

    private OwnerCounts<K> plus(Assignment<K> partitions, int change) {
        TreePMap<Chunk<K>, int[]> sum = chunks;
        int i = 0;
        while (i < partitions.size()) {
            Chunk<K> chunk = Chunk.of(partitions.topic(i), partitions.partition(i));
            int[] old = sum.get(chunk);
            int[] counts = old == null ? new int[CHUNK_PARTITIONS] : old.clone();
            do {
                counts[Math.floorMod(partitions.partition(i), CHUNK_PARTITIONS)] += change;
                i++;
            } while (i < partitions.size()
                    && chunk.compareTo(Chunk.of(partitions.topic(i), partitions.partition(i))) == 0);
            boolean isUnused = change < 0 && Arrays.stream(counts).allMatch(count -> count == 0);
            sum = isUnused ? sum.minus(chunk) : sum.plus(chunk, counts);
        }
        return new OwnerCounts<>(sum);
    }
}
