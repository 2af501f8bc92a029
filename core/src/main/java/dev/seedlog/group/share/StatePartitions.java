package dev.seedlog.group.share;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.metadata.TopicsImage;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.pcollections.TreePMap;

/**
 * Tracks which of a share group's partitions have, or may have, state in the share coordinator. The group coordinator
 * and the share coordinator cannot be updated atomically, so the group coordinator first records its intent, then sends
 * the request, and finally records the result. If a failover interrupts this sequence, the next heartbeat or deletion
 * repeats the request.
 *
 * @param initializing partitions whose state may or may not exist yet
 * @param initialized partitions whose state exists, and which can therefore be assigned to members
 * @param deleting topics that may still have state for some partitions
 * @param names the name of each topic in the three sets
 */
record StatePartitions(Assignment<Uuid> initializing, Assignment<Uuid> initialized, List<Uuid> deleting,
        TreePMap<Uuid, String> names) {

    static final StatePartitions NONE =
            new StatePartitions(Assignment.empty(), Assignment.empty(), List.of(), TreePMap.empty());

    private static final int PARTITION_BYTES = 16;
    private static final int TOPIC_BYTES = 640;

    boolean isEmpty() {
        return names.isEmpty();
    }

    /** Records the intent to initialize partitions. That replaces a deletion of their topics. */
    StatePartitions beginInitialization(Assignment<Uuid> partitions, TopicsImage topics) {
        TreePMap<Uuid, String> named = names;
        Set<Uuid> ids = new TreeSet<>(partitions.mapTopics((id, numbers, epochs) -> id));
        for (Uuid id : ids) {
            named = named.plus(id, requireNonNull(topics.topic(id)).name());
        }
        return new StatePartitions(initializing.plus(partitions), initialized,
                deleting.stream().filter(id -> !ids.contains(id)).toList(), named);
    }

    /** Records the result. A partition whose topic was deleted in the meantime is left out. */
    StatePartitions endInitialization(Assignment<Uuid> partitions) {
        return new StatePartitions(initializing.minus(partitions),
                initialized.plus(partitions.filter(initializing::contains)), deleting, names);
    }

    /** Records the intent to delete the states of topics. */
    StatePartitions beginDeletion(Set<Uuid> topicIds) {
        Set<Uuid> all = new TreeSet<>(deleting);
        all.addAll(topicIds);
        return new StatePartitions(initializing.filter((id, partition) -> !topicIds.contains(id)),
                initialized.filter((id, partition) -> !topicIds.contains(id)), List.copyOf(all), names);
    }

    /** Removes topics from all sets; returns this object if it has none of them. */
    StatePartitions without(Predicate<Uuid> isRemoved) {
        List<Uuid> removed = names.keySet().stream().filter(isRemoved).toList();
        return removed.isEmpty() ? this
                : new StatePartitions(initializing.filter((id, partition) -> !isRemoved.test(id)),
                        initialized.filter((id, partition) -> !isRemoved.test(id)),
                        deleting.stream().filter(isRemoved.negate()).toList(), names.minusAll(removed));
    }

    long sizeBytes() {
        return (long) TOPIC_BYTES * names.size() + (long) PARTITION_BYTES * (initializing.size() + initialized.size());
    }
}
