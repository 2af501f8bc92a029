package dev.seedlog.metadata.storage;

import dev.seedlog.base.Uuid;
import org.pcollections.TreePMap;

/**
 * The ids of the most recently deleted topics. These tombstones distinguish a topic that was deleted on purpose from a
 * topic that is missing because metadata was lost. Once a topic's tombstone has been evicted, any remaining data of
 * that topic is kept rather than deleted.
 *
 * @param bySequence the ids in the order of their deletion
 */
public record TopicTombstones(TreePMap<Long, Uuid> bySequence, TreePMap<Uuid, Long> sequenceById) {
    /** The limit, at which they take about 1.5 MB. */
    public static final int MAX_COUNT = 10_000;
    public static final TopicTombstones EMPTY = new TopicTombstones(TreePMap.empty(), TreePMap.empty());

    public boolean contains(Uuid topicId) {
        return sequenceById.containsKey(topicId);
    }

    public TopicTombstones with(Uuid topicId) {
        return with(bySequence.isEmpty() ? 0 : bySequence.lastKey() + 1, topicId);
    }

    public TopicTombstones with(long sequence, Uuid topicId) {
        if (contains(topicId) || bySequence.containsKey(sequence)) {
            return this;
        }
        TreePMap<Long, Uuid> ids = bySequence.plus(sequence, topicId);
        TreePMap<Uuid, Long> sequences = sequenceById.plus(topicId, sequence);
        return ids.size() <= MAX_COUNT ? new TopicTombstones(ids, sequences)
                : new TopicTombstones(ids.minusFirstEntry(), sequences.minus(ids.firstEntry().getValue()));
    }
}
