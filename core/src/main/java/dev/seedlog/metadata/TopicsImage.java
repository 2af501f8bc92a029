package dev.seedlog.metadata;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * All topics in a metadata image, indexed by id and by name.
 *
 * @param byId the topics by id
 * @param idByName the ids by name
 */
public record TopicsImage(TreePMap<Uuid, TopicImage> byId, TreePMap<String, Uuid> idByName) {

    /** No topics. */
    public static final TopicsImage EMPTY = new TopicsImage(TreePMap.empty(), TreePMap.empty());

    /** The topic with this id. */
    public @Nullable TopicImage topic(Uuid id) {
        return byId.get(id);
    }

    /** The topic with this name. */
    public @Nullable TopicImage topic(String name) {
        Uuid id = idByName.get(name);
        return id == null ? null : byId.get(id);
    }

    /** Whether a partition exists. */
    public boolean contains(TopicPartition partition) {
        TopicImage topic = topic(partition.topic());
        return topic != null && topic.partition(partition.partition()) != null;
    }

    /** A partition. */
    public @Nullable PartitionImage partition(Uuid topicId, int partitionId) {
        TopicImage topic = byId.get(topicId);
        return topic == null ? null : topic.partition(partitionId);
    }

    public TopicsImage with(TopicImage topic) {
        TreePMap<Uuid, TopicImage> changed = byId.plus(topic.id(), topic);
        boolean isNew = changed.size() > byId.size();
        return new TopicsImage(changed, isNew ? idByName.plus(topic.name(), topic.id()) : idByName);
    }

    TopicsImage without(TopicImage topic) {
        return new TopicsImage(byId.minus(topic.id()), idByName.minus(topic.name()));
    }
}
