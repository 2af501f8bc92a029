package dev.seedlog.wire;

import java.util.List;

/**
 * Provides uniform access to a response's topics and partitions, whose field names differ from API to API. Generated
 * response classes with a single topic list return an implementation from {@code topicAccessors()}.
 *
 * @param <A> the response's type
 * @param <T> a topic in the response
 * @param <P> a partition in the response
 */
public interface ResponseTopics<A, T, P> {

    /** The topics of a response, in its order. */
    List<T> topics(A response);

    /** A response with these topics, and defaults in all other fields. */
    A response(List<T> topics);

    /** The partitions of a topic, in the order of the response. */
    List<P> partitions(T topic);

    /** A copy of a topic with other partitions. */
    T withPartitions(T topic, List<P> partitions);
}
