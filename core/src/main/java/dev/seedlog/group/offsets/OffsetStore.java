package dev.seedlog.group.offsets;

import static java.util.Objects.requireNonNull;

import dev.seedlog.group.GroupRecord;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Holds a coordinator's committed offsets, indexed by group, topic and partition. */
public final class OffsetStore {

    private static final SortedMap<String, SortedMap<Integer, CommittedOffset>> NOTHING =
            Collections.unmodifiableSortedMap(new TreeMap<>());
    private static final int OVERHEAD_BYTES = 160;
    /** Each offset is counted with this much metadata, so that the usual changes of it are no growth. */
    private static final int MIN_METADATA_LENGTH = 32;

    private final Map<String, SortedMap<String, SortedMap<Integer, CommittedOffset>>> byGroup = new LinkedHashMap<>();
    private final EntrySizes sizes;

    /** Each change is counted in {@code sizes}. */
    public OffsetStore(EntrySizes sizes) {
        this.sizes = sizes;
    }

    /** The committed offset. */
    @Nullable CommittedOffset find(String groupId, String topic, int partition) {
        SortedMap<Integer, CommittedOffset> ofTopic = ofGroup(groupId).get(topic);
        return ofTopic == null ? null : ofTopic.get(partition);
    }

    /** The committed offsets of a group by topic and partition. */
    SortedMap<String, SortedMap<Integer, CommittedOffset>> ofGroup(String groupId) {
        return byGroup.getOrDefault(groupId, NOTHING);
    }

    /** The number of committed offsets of a group. */
    int count(String groupId) {
        int count = 0;
        for (SortedMap<Integer, CommittedOffset> topic : ofGroup(groupId).values()) {
            count += topic.size();
        }
        return count;
    }

    /** An estimate of the heap that a committed offset takes; 0 if there is none. */
    public long sizeBytes(OffsetCommitKey key) {
        CommittedOffset committed = find(key.group(), key.topic(), key.partition());
        return committed == null ? 0 : sizeBytes(key, committed.metadata());
    }

    /**
     * An estimate of the heap that an offset with this metadata takes. The group id counts, because the records that
     * commit, delete or expire offsets each repeat it.
     */
    public static long sizeBytes(OffsetCommitKey key, String metadata) {
        return sizeBytes(key.group(), key.topic(), metadata);
    }

    static long sizeBytes(String groupId, String topic, String metadata) {
        return OVERHEAD_BYTES + groupId.length() + topic.length()
                + (long) Character.BYTES * Math.max(MIN_METADATA_LENGTH, metadata.length());
    }

    /** Applies a record. */
    public void apply(OffsetCommitKey key, @Nullable OffsetCommitValue value) {
        sizes.add(key.group(), (value == null ? 0 : sizeBytes(key, value.metadata())) - sizeBytes(key));
        if (value != null) {
            byGroup.computeIfAbsent(key.group(), group -> new TreeMap<>())
                    .computeIfAbsent(key.topic(), topic -> new TreeMap<>())
                    .put(key.partition(), CommittedOffset.of(value));
            return;
        }
        SortedMap<String, SortedMap<Integer, CommittedOffset>> ofGroup = byGroup.get(key.group());
        SortedMap<Integer, CommittedOffset> ofTopic = ofGroup == null ? null : ofGroup.get(key.topic());
        if (ofTopic != null) {
            ofTopic.remove(key.partition());
            if (ofTopic.isEmpty()) {
                requireNonNull(ofGroup).remove(key.topic());
            }
            if (requireNonNull(ofGroup).isEmpty()) {
                byGroup.remove(key.group());
            }
        }
    }

    /**
     * Appends tombstones for the selected offsets of a group.
     *
     * @return their number
     */
    int forget(String groupId, BiPredicate<String, CommittedOffset> which,
            DecisionBuilder<GroupRecord> decision) {
        int forgotten = 0;
        for (Map.Entry<String, SortedMap<Integer, CommittedOffset>> topic : ofGroup(groupId).entrySet()) {
            for (Map.Entry<Integer, CommittedOffset> partition : topic.getValue().entrySet()) {
                if (which.test(topic.getKey(), partition.getValue())) {
                    decision.append(record(groupId, topic.getKey(), partition.getKey(), null));
                    forgotten++;
                }
            }
        }
        return forgotten;
    }

    /** Passes on all committed offsets. */
    public void forEach(Visitor visitor) {
        byGroup.forEach((group, topics) -> topics.forEach((topic, partitions) -> partitions.forEach(
                (partition, committed) -> visitor.visit(group, topic, partition, committed.offset()))));
    }

    /** Receives committed offsets. */
    @FunctionalInterface
    public interface Visitor {

        /** The committed offset of a group for a partition. */
        void visit(String group, String topic, int partition, long offset);
    }

    /** Removes all offsets. */
    public void clear() {
        byGroup.clear();
    }

    /** The record of a committed offset, or its tombstone if {@code offset} is null. */
    public static GroupRecord record(String groupId, String topic, int partition, @Nullable CommittedOffset offset) {
        OffsetCommitKey key = OffsetCommitKey.builder().group(groupId).topic(topic).partition(partition).build();
        return new GroupRecord(CoordinatorRecordType.OFFSET_COMMIT, key, offset == null ? null : offset.toValue());
    }
}
