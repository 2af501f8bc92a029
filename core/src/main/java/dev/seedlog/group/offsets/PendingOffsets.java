package dev.seedlog.group.offsets;

import static java.util.Objects.requireNonNull;

import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the offset commits of open transactions (KIP-98), by producer. The offsets take effect when the transaction's
 * commit marker is written.
 *
 * <p>If a partition has several offset commits, the latest in log order wins, which is consistent with log compaction.
 * When a commit takes effect, it therefore discards the partition's earlier pending commits.
 */
public final class PendingOffsets {

    private static final Comparator<OffsetCommitKey> ORDER = Comparator.comparing(OffsetCommitKey::group)
            .thenComparing(OffsetCommitKey::topic).thenComparingInt(OffsetCommitKey::partition);

    /** The offsets of each partition by producer id. */
    private final TreeMap<OffsetCommitKey, TreeMap<Long, Pending>> byKey = new TreeMap<>(ORDER);
    private final TreeMap<Long, TreeSet<OffsetCommitKey>> byProducer = new TreeMap<>();
    private final EntrySizes sizes;

    /**
     * An offset commit in an open transaction.
     *
     * @param recordOffset the log offset of the offset commit record
     */
    public record Pending(OffsetCommitKey key, OffsetCommitValue value, long recordOffset) {
    }

    /** Each change is counted in {@code sizes}. */
    public PendingOffsets(EntrySizes sizes) {
        this.sizes = sizes;
    }

    /** An estimate of the heap that a pending offset takes. */
    public static long sizeBytes(OffsetCommitKey key, OffsetCommitValue value) {
        return OffsetStore.sizeBytes(key, value.metadata()) + StateBudget.sizeBytes(key.group());
    }

    private static long sizeBytes(@Nullable Pending pending) {
        return pending == null ? 0 : sizeBytes(pending.key, pending.value);
    }

    /** Adds an offset of an open transaction. */
    public void add(long producerId, Pending offset) {
        byProducer.computeIfAbsent(producerId, id -> new TreeSet<>(ORDER)).add(offset.key);
        Pending replaced = byKey.computeIfAbsent(offset.key, key -> new TreeMap<>()).put(producerId, offset);
        sizes.add(offset.key.group(), sizeBytes(offset) - sizeBytes(replaced));
    }

    /** Removes and returns the offsets of a transaction that has ended. */
    public Collection<Pending> end(long producerId) {
        TreeSet<OffsetCommitKey> keys = byProducer.get(producerId);
        return keys == null ? List.of() : List.copyOf(keys).stream().map(key -> remove(key, producerId)).toList();
    }

    /** Removes the pending offsets for the same partition that precede a committed record. */
    public void supersede(OffsetCommitKey key, long recordOffset) {
        TreeMap<Long, Pending> ofKey = byKey.get(key);
        if (ofKey != null) {
            ofKey.entrySet().stream().filter(each -> each.getValue().recordOffset < recordOffset)
                    .map(Map.Entry::getKey).toList().forEach(producerId -> remove(key, producerId));
        }
    }

    private Pending remove(OffsetCommitKey key, long producerId) {
        Pending removed = requireNonNull(byKey.get(key)).remove(producerId);
        if (byKey.get(key).isEmpty()) {
            byKey.remove(key);
        }
        requireNonNull(byProducer.get(producerId)).remove(key);
        if (byProducer.get(producerId).isEmpty()) {
            byProducer.remove(producerId);
        }
        sizes.add(key.group(), -sizeBytes(removed));
        return requireNonNull(removed);
    }

    /** Whether an open transaction may change the committed offset of a partition. */
    boolean contains(String groupId, String topic, int partition) {
        return !byKey.isEmpty() && byKey.containsKey(key(groupId, topic, partition));
    }

    /** The partitions with pending offsets of a group. */
    List<OffsetCommitKey> ofGroup(String groupId) {
        return List.copyOf(byKey.subMap(key(groupId, "", Integer.MIN_VALUE),
                key(groupId + Character.MIN_VALUE, "", Integer.MIN_VALUE)).keySet());
    }

    private static OffsetCommitKey key(String groupId, String topic, int partition) {
        return OffsetCommitKey.builder().group(groupId).topic(topic).partition(partition).build();
    }

    /** The pending offsets of a partition that {@link #ofGroup} has returned. */
    Collection<Pending> of(OffsetCommitKey key) {
        return requireNonNull(byKey.get(key)).values();
    }

    /** Removes all. */
    public void clear() {
        byKey.clear();
        byProducer.clear();
    }
}
