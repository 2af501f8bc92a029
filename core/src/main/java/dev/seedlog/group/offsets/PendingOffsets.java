package dev.seedlog.group.offsets;

import dev.seedlog.machine.StateBudget;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The offsets that were committed in open transactions (KIP-98), by producer. They take effect with the commit marker.
 *
 * <p>If there are several commits for a partition, the last one in the log wins, as in compaction. So a commit removes
 * the pending ones before it.
 */
public final class PendingOffsets {

    private final TreeMap<Long, Map<OffsetCommitKey, Pending>> byProducer = new TreeMap<>();
    private long sizeBytes;

    /**
     * A pending offset.
     *
     * @param recordOffset the offset of its record
     */
    public record Pending(OffsetCommitKey key, OffsetCommitValue value, long recordOffset) {
    }

    /** An estimate of the heap that all pending offsets take. */
    public long sizeBytes() {
        return sizeBytes;
    }

    /** An estimate of the heap that a pending offset takes. */
    public static long sizeBytes(OffsetCommitKey key, OffsetCommitValue value) {
        return OffsetStore.sizeBytes(key, value.metadata()) + StateBudget.sizeBytes(key.group());
    }

    private static long sizeBytes(Pending pending) {
        return pending == null ? 0 : sizeBytes(pending.key, pending.value);
    }

    /** Adds an offset of an open transaction. */
    public void add(long producerId, Pending offset) {
        Pending replaced = byProducer.computeIfAbsent(producerId, id -> new LinkedHashMap<>()).put(offset.key, offset);
        sizeBytes += sizeBytes(offset) - sizeBytes(replaced);
    }

    /** Removes and returns the offsets of a transaction that has ended. */
    public Collection<Pending> end(long producerId) {
        Map<OffsetCommitKey, Pending> ended = byProducer.remove(producerId);
        Collection<Pending> offsets = ended == null ? List.of() : ended.values();
        offsets.forEach(offset -> sizeBytes -= sizeBytes(offset));
        return offsets;
    }

    /** Removes the pending offsets for the same partition that precede a committed record. */
    public void supersede(OffsetCommitKey key, long recordOffset) {
        for (Map<OffsetCommitKey, Pending> ofProducer : byProducer.values()) {
            Pending pending = ofProducer.get(key);
            if (pending != null && pending.recordOffset < recordOffset) {
                sizeBytes -= sizeBytes(ofProducer.remove(key));
            }
        }
    }

    /** Whether an open transaction may change the committed offset of a partition. */
    boolean contains(String groupId, String topic, int partition) {
        if (byProducer.isEmpty()) {
            return false;
        }
        OffsetCommitKey key = OffsetCommitKey.builder().group(groupId).topic(topic).partition(partition).build();
        return byProducer.values().stream().anyMatch(ofProducer -> ofProducer.containsKey(key));
    }

    /** The partitions with pending offsets of a group. */
    List<OffsetCommitKey> ofGroup(String groupId) {
        return byProducer.values().stream().flatMap(ofProducer -> ofProducer.keySet().stream())
                .filter(key -> key.group().equals(groupId)).distinct().toList();
    }

    /** All pending offsets. */
    List<Pending> all() {
        return byProducer.values().stream().flatMap(ofProducer -> ofProducer.values().stream()).toList();
    }

    /** Removes all. */
    public void clear() {
        byProducer.clear();
        sizeBytes = 0;
    }
}
