package dev.seedlog.client.share;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;

/** A partition of one topic. A topic that is created again has the same name, but another id. */
public record AssignedPartition(Uuid topicId, TopicPartition name) implements Comparable<AssignedPartition> {

    @Override
    public int compareTo(AssignedPartition other) {
        int byName = name.compareTo(other.name);
        return byName != 0 ? byName : topicId.compareTo(other.topicId);
    }
}
