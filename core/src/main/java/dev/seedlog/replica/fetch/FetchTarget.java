package dev.seedlog.replica.fetch;

import dev.seedlog.base.Uuid;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a partition in a Fetch request. Version 13 and later use the topic id; earlier versions use the topic
 * name.
 *
 * @param topicId {@link Uuid#ZERO} in a request with names
 * @param topic null in a request with ids
 * @param partition the partition number
 */
public record FetchTarget(Uuid topicId, @Nullable String topic, int partition) implements Comparable<FetchTarget> {
    private static final Comparator<FetchTarget> ORDER = Comparator.comparing(FetchTarget::topicId)
            .thenComparing(FetchTarget::topic, Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparingInt(FetchTarget::partition);

    /** Whether both are partitions of the same topic. */
    public boolean isOfSameTopic(FetchTarget other) {
        return topicId.equals(other.topicId) && (topic == null ? other.topic == null : topic.equals(other.topic));
    }

    @Override
    public int compareTo(FetchTarget other) {
        return ORDER.compare(this, other);
    }
}
