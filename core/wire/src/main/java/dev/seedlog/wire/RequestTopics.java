package dev.seedlog.wire;

import dev.seedlog.base.Uuid;
import java.util.List;

/**
 * Provides uniform access to a request's topics and partitions, whose field names differ from API to API. Generated
 * request classes with a single topic list return an implementation from {@code topicAccessors()}.
 *
 * @param <Q> the request's type
 * @param <T> a topic in the request
 * @param <P> a partition in the request
 */
public interface RequestTopics<Q, T, P> {

    /** The topics of a request, in its order. */
    List<T> topics(Q request);

    /** A copy of a request with other topics. */
    Q withTopics(Q request, List<T> topics);

    /** The name of a topic; empty in versions with topic ids. */
    String name(T topic);

    /** The id of a topic; zero in versions without topic ids. */
    default Uuid id(T topic) {
        return Uuid.ZERO;
    }

    /** The partitions of a topic, in the order of the request. */
    List<P> partitions(T topic);

    /** A copy of a topic with other partitions. */
    T withPartitions(T topic, List<P> partitions);

    /** The number of a partition in its topic. */
    int index(P partition);
}
